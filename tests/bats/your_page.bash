# What the tests of pages in Chromium share.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

# The page and its scenarios are copied to where npm may install. Most tests serve its build, which costs least.
setup_file() {
    use_build
    export tree=$BUILD/page built=$BATS_FILE_TMPDIR/dist lacks=
    local page=$tree/clients/page
    mkdir -p "$page"
    # A file that is written again makes Vite reload the pages of those who run beside us.
    find clients/page scenarios/page \( -name node_modules -o -name dist \) -prune -o -type f \
        -exec cp -u --parents -t "$tree" {} +
    if ! command -v chromium >/dev/null || ! command -v npm >/dev/null; then
        lacks="chromium or npm is not installed"
    elif ! unshare -Urnpmf true; then
        lacks="the page has its ports inside, and namespaces are forbidden"
    elif ! lacks=$(timeout 200 tests/browser/install clients/page "$page" 2>&1); then
        lacks=${lacks:-npm took too long}
    else
        # Vite refuses to build a project twice at once, so suites that run side by side take turns.
        (cd "$page" && flock build.lock node node_modules/.bin/vite build --logLevel error --outDir "$built")
        cp tests/page/*.html "$built"
        mkdir "$built/api" && echo '["made up"]' >"$built/api/providers"
    fi
}

web_port=5173

# page KEYS: writes it.yaml with these keys of `page`, served by $web if that is set; the rest comes on stdin.
page() {
    [ -z "$lacks" ] || skip "$lacks"
    has_turn "$BATS_TEST_NUMBER" || skip "it is not in this third"
    local static="$python, -m, http.server, --directory, $built, --bind, 127.0.0.1, '$web_port'"
    scenario it <<YAML
warmup: 0s
services:
  - name: web
    port: $web_port
    cwd: $tree/clients/page
    command: [${web:-$static}]
    ready: {within: 60s}
client: {page: {$1}}
$(cat)
YAML
}

# judge FILE [OPTION...]: runs it, and has the witness recompute the figures.
judge() {
    bascule run --isolate=always --journal -o out "$@" || true
    journal=$(echo out/*.journal.jsonl)
    result=${journal%.journal.jsonl}.json
    "$root/tests/tools/recompute.py" "$result" "$journal"
}

# A page that is unwell on a quiet machine is no noise: the run must have measured that it was late.
skip_if_busy() {
    if jq -e '.verdict == "inconclusive" and (.runs[-1].page.starved_ms > 1000 or
        any(.reasons[]; .code | IN("browser_starved", "fault_late", "within_error")))' "$result" >/dev/null; then
        skip "the machine is too busy: $(jq -r '.reasons[-1].text' "$result")"
    fi
}

# fed HABITS [NODE]: two of tests/situations/server, the second with these habits; the first is killed, or NODE.
fed() {
    cat <<YAML
duration: 7s
nodes:
  - {name: primary, port: 8080, command: [$python, $root/tests/situations/server, "\$(address)", "\$(port)"]}
  - {name: backup, port: 8081, command: [$python, $root/tests/situations/server, "\$(address)", "\$(port)",
     "${1// /'", "'}"]}
faults: [{at: 2s, kill: ${2:-primary}}]
expect: {page_well: 100%}
YAML
}
