# bash completion of bascule. What it knows of commands and options is written by `make tables`.

# table: completion
_bascule_commands='run survey watch monitor check init heal plan simulate replay render compare history client-check schema help'
_bascule_schemas='scenario report journal comparison history'

_bascule_options() { # _bascule_options COMMAND
    case $1 in
    run) echo '--help -o:DIR --output:DIR -j:N --jobs:N --isolate:auto|always|never --cures:none|simulated|real --tag:TAG --repeat:N --seed:N --set:KEY=VALUE --client:TEXT --port-base:N --allow-remote --strict --journal --format:json|html|junit|markdown, --no-color' ;;
    survey) echo '--help --quick --simulate --only:KINDS --skip:KINDS --repeat:N -j:N --jobs:N -o:DIR --output:DIR --isolate:auto|always|never --cures:none|simulated|real --seed:N --set:KEY=VALUE --client:TEXT --port-base:N --allow-remote --strict --journal --format:json|html|junit|markdown,' ;;
    watch) echo '--help --expect:BOUND --until:LINE --settle:TIME --within:TIME --for:TIME --rate:N --slow:TIME --timeout:TIME -X:WORD --method:WORD -H:LINE --header:LINE -d:TEXT --data:TEXT --right:WHAT --cacert:FILE --cert:FILE --key:FILE --insecure --no-keepalive --name:NAME -o:DIR --output:DIR --allow-remote --journal --format:json|html|junit|markdown, --no-color' ;;
    monitor) echo '--help --target:TIME --port:N --set:KEY=VALUE --port-base:N --allow-remote' ;;
    plan) echo '--help --seed:N' ;;
    simulate) echo '--help --seed:N --seeds:N --shrink -o:DIR --output:DIR --report -j:N --jobs:N --cures:none|simulated --tag:TAG --repeat:N --set:KEY=VALUE --strict --journal --format:json|html|junit|markdown, --trace --no-color' ;;
    replay) echo '--help --simulate --run:N -o:DIR --output:DIR --isolate:auto|always|never --cures:none|simulated --allow-commands --allow-remote --journal --format:json|html|junit|markdown, --no-color' ;;
    render) echo '--help -o:FILE --output:FILE --format:html|junit|markdown|text' ;;
    compare) echo '--help --format:text|markdown|json --threshold:PCT --no-color' ;;
    history) echo '--help --format:text|html|json' ;;
    *) echo --help ;;
    esac
}
# end of table

# What an option takes; fails if it takes nothing, or is none.
_bascule_taken_by() { # _bascule_taken_by COMMAND OPTION
    local offer
    for offer in $(_bascule_options "$1"); do
        [[ $offer != "$2:"* ]] || { echo "${offer#*:}" && return; }
    done
    return 1
}

_bascule_offer() { # _bascule_offer WORDS BEGINNING
    mapfile -t COMPREPLY < <(compgen -W "$1" -- "$2")
}

# Folders, and files whose names match; without an expression folders only.
_bascule_files() { # _bascule_files BEGINNING [EXPRESSION]
    compopt -o filenames 2>/dev/null
    mapfile -t COMPREPLY < <(
        {
            compgen -d -- "$1"
            [ $# -lt 2 ] || compgen -f -- "$1" | grep -E -- "$2"
        } | sort -u
    )
}

_bascule_value() { # _bascule_value TAKEN BEGINNING
    local done=
    case $1 in
    DIR) _bascule_files "$2" ;;
    FILE) _bascule_files "$2" . ;;
    *,)
        [[ $2 == *,* ]] && done=${2%,*},
        _bascule_offer "${1//[|,]/ }" "${2##*,}"
        COMPREPLY=("${COMPREPLY[@]/#/$done}")
        ;;
    *'|'*) _bascule_offer "${1//|/ }" "$2" ;;
    esac
}

_bascule_operand() { # _bascule_operand COMMAND BEGINNING
    case $1 in
    help) _bascule_offer "$_bascule_commands" "$2" ;;
    schema) _bascule_offer "$_bascule_schemas" "$2" ;;
    run | survey | monitor | simulate | check | init | plan) _bascule_files "$2" '\.ya?ml$' ;;
    *) _bascule_files "$2" '\.json$' ;;
    esac
}

_bascule() {
    local command=${COMP_WORDS[1]} options taken
    local current=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}

    COMPREPLY=()
    # "--name=value" comes as three words.
    if [ "$current" = = ]; then
        current=
    elif [ "$before" = = ]; then
        before=${COMP_WORDS[COMP_CWORD - 2]}
    fi
    if [ "$COMP_CWORD" -eq 1 ]; then
        _bascule_offer "$_bascule_commands --help --version" "$current"
    elif taken=$(_bascule_taken_by "$command" "$before"); then
        _bascule_value "$taken" "$current"
    elif [[ $current == -* ]]; then
        options=$(_bascule_options "$command" | tr ' ' '\n')
        _bascule_offer "$(grep -o '^--[a-z-]*' <<<"$options")" "$current"
    else
        _bascule_operand "$command" "$current"
    fi
}

complete -F _bascule bascule
