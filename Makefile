# bascule: GNU make, one file, no recursion into folders. `make help` lists the targets.

MODE  ?= release
BUILD ?= build/$(MODE)
ifeq ($(origin CC),default)
CC := $(shell tools/compiler)
endif
AR         ?= ar
PKG_CONFIG ?= pkg-config
PREFIX     ?= /usr/local
DESTDIR    ?=
WERROR     ?= -Werror
JOBS       ?= $(shell nproc 2>/dev/null || echo 2)

.SUFFIXES:
.DELETE_ON_ERROR:
.SECONDARY:
.DEFAULT_GOAL := all
MAKEFLAGS += --no-print-directory --no-builtin-rules

ifeq ($(V),1)
Q   :=
say :=
else
Q   := @
say  = @printf '  %-5s %s\n' '$(1)' '$(2)';
endif

# ---- Flags -----------------------------------------------------------------------------------

MODES := debug release asan tsan
ifeq ($(filter $(MODE),$(MODES)),)
$(error MODE is '$(MODE)', but must be one of: $(MODES))
endif

FLAGS_release := -O2 -g -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=3 -fstack-protector-strong
FLAGS_debug   := -Og -g
FLAGS_asan    := -Og -g1 -fsanitize=address,undefined -fno-sanitize-recover=all \
                 -fno-omit-frame-pointer
FLAGS_tsan    := -O1 -g -fsanitize=thread -fno-omit-frame-pointer
LINK_FLAGS_release := -Wl,-z,relro,-z,now

WARNINGS := -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wstrict-prototypes \
            -Wmissing-prototypes -Wformat=2 -Wundef -Wvla -Wcast-qual -Wwrite-strings \
            -Wswitch-enum -Wimplicit-fallthrough -fno-common $(WERROR)

# Silent where pkg-config or a library is missing: `make deps` must work on a bare machine.
PACKAGES     := libcurl yaml-0.1 jansson libmicrohttpd libssl libcrypto libnftables libseccomp ldns
PACKAGE_CFLAGS := $(shell { $(PKG_CONFIG) --cflags $(PACKAGES); } 2>/dev/null)
# libwslay has no .pc file.
PACKAGE_LIBS   := $(shell { $(PKG_CONFIG) --libs $(PACKAGES) && echo -lwslay -lm; } 2>/dev/null)
CMOCKA_CFLAGS  := $(shell { $(PKG_CONFIG) --cflags cmocka; } 2>/dev/null)
CMOCKA_LIBS    := $(shell { $(PKG_CONFIG) --libs cmocka; } 2>/dev/null)

ifeq ($(PACKAGE_LIBS),)
ifeq ($(filter-out all install,$(or $(MAKECMDGOALS),all)),)
$(warning libraries or pkg-config are missing; 'make deps' installs them)
endif
endif

LANGUAGE  := -std=c23 -D_GNU_SOURCE -Iharness -I. -I$(BUILD)
# Unless it is told to, GCC leaves unset what lies beyond the initialised member of a union, and ours go through pipes.
ZEROING   := $(if $(findstring clang,$(CC)),,-fzero-init-padding-bits=all)
ALL_CFLAGS = $(LANGUAGE) $(ZEROING) $(WARNINGS) $(FLAGS_$(MODE)) $(PACKAGE_CFLAGS) $(CFLAGS)
ALL_LDFLAGS = $(FLAGS_$(MODE)) $(LINK_FLAGS_$(MODE)) -Wl,--as-needed $(LDFLAGS)

# ---- Programs ----------------------------------------------------------------------------------

PROGRAMS := $(BUILD)/bascule $(BUILD)/bascule-stub $(BUILD)/bascule-proxy
MAINS    := harness/cli/main.c backends-stub/main.c harness/proxy/main.c
# Every folder below is a room; tools/layers holds who may include whom.
LIBRARY_SOURCES := $(sort $(filter-out $(MAINS),$(shell find harness backends-stub -name '*.c')))
LIBRARY  := $(BUILD)/libbascule.a

UNIT_ROOMS   := $(sort $(notdir $(patsubst %/,%,$(dir $(wildcard tests/unit/*/*.c)))))
UNIT_SOURCES := $(wildcard tests/unit/*.c tests/unit/*/*.c)
UNIT_TESTS   := $(UNIT_ROOMS:%=$(BUILD)/tests/%)
# Sources of other folders that are linked to a folder's tests.
UNIT_BESIDE_search := $(filter-out %/search.c,$(wildcard tests/sim/search/*.c))
UNIT_BESIDE_page   := tests/unit/measure/journal_builder.c
UNIT_BESIDE_trace  := tests/unit/measure/journal_builder.c

# tests/fuzz/fuzz_NAME.c is a target of libFuzzer, and with replay.c a test of its corpus.
FUZZ_NAMES   := $(patsubst tests/fuzz/fuzz_%.c,%,$(wildcard tests/fuzz/fuzz_*.c))
FUZZ_TESTS   := $(FUZZ_NAMES:%=$(BUILD)/tests/fuzz/%)

SEARCH_SOURCES := $(wildcard tests/sim/search/*.c)
TABLES_SOURCES := $(wildcard tools/*.c)

ALL_SOURCES := $(LIBRARY_SOURCES) $(MAINS) $(UNIT_SOURCES) $(SEARCH_SOURCES) $(TABLES_SOURCES) \
               $(wildcard tests/fuzz/*.c)
objects_of   = $(patsubst %.c,$(BUILD)/obj/%.o,$(1))

.PHONY: all FORCE
all: $(PROGRAMS)

$(BUILD)/bascule:       $(call objects_of,harness/cli/main.c) | $(BUILD)/page-driver
$(BUILD)/bascule-stub:  $(call objects_of,backends-stub/main.c)
$(BUILD)/bascule-proxy: $(call objects_of,harness/proxy/main.c)

# Until it is installed, bascule looks for the driver of a browser beside itself.
$(BUILD)/page-driver: FORCE
	$(Q)mkdir -p $(@D) && ln -sfn '$(CURDIR)/clients/browser' $@

# A program takes from the library what it calls, and from the packages too.
link = $(call say,LINK,$@)mkdir -p $(@D) && \
       $(CC) $(ALL_LDFLAGS) -o $@ $(filter %.o,$^) $(LIBRARY) $(PACKAGE_LIBS)
$(PROGRAMS): $(LIBRARY)
	$(link)

# Stamp files change only when their text does. $(1): the command that prints the text.
write_if_changed = mkdir -p $(@D) && { $(1); } >$@.new && \
                   if cmp -s $@.new $@; then rm -f $@.new; else mv -f $@.new $@; fi

# The list makes the library follow a removed source file.
$(LIBRARY).list: FORCE
	@$(call write_if_changed,printf '%s\n' $(LIBRARY_SOURCES))
$(LIBRARY): $(call objects_of,$(LIBRARY_SOURCES)) $(LIBRARY).list
	$(call say,AR,$@)rm -f $@ && $(AR) rcsT $@ $(filter %.o,$^)

# Another compiler or other flags in the same folder rebuild everything.
$(BUILD)/flags: FORCE
	@tools/compiler $(CC)
	@$(call write_if_changed,printf '%s\n' '$(CC) $(ALL_CFLAGS) | $(ALL_LDFLAGS)')

$(BUILD)/obj/%.o: %.c Makefile $(BUILD)/flags | $(BUILD)/version.h
	$(call say,CC,$<)mkdir -p $(@D) && \
	    $(CC) $(ALL_CFLAGS) $(EXTRA_CFLAGS) -MMD -MP -c -o $@ $<

$(BUILD)/obj/tests/%.o: EXTRA_CFLAGS = -Itests $(CMOCKA_CFLAGS)
# To optimize the unit tests takes longer than to run them.
$(BUILD)/obj/tests/unit/%.o: EXTRA_CFLAGS = -Itests $(CMOCKA_CFLAGS) -Og

$(BUILD)/version.h: VERSION FORCE
	@$(call write_if_changed,tools/version VERSION)

# The program that brings manual, completion and schemas up to date with the tables of the program.
TABLES_FILES    = $(SCHEMAS) docs/scenarios.md docs/guide.md docs/causes.md docs/man/bascule.1 \
                  completions/bascule.bash
$(BUILD)/tables: $(call objects_of,$(TABLES_SOURCES)) $(LIBRARY)
	$(link)

.PHONY: tables
tables: $(BUILD)/tables
	$(Q)$(BUILD)/tables $(TABLES_FILES)

SCHEMAS := $(patsubst %,schemas/%.schema.json,scenario report journal comparison history)

-include $(patsubst %.c,$(BUILD)/obj/%.d,$(ALL_SOURCES))

# ---- Tests -----------------------------------------------------------------------------------

define unit_rules
$(BUILD)/tests/$(1): $(call objects_of,tests/unit/test.c $(wildcard tests/unit/$(1)/*.c) $(UNIT_BESIDE_$(1))) \
                     $(LIBRARY)
	$$(link) $$(CMOCKA_LIBS)
.PHONY: unit-$(1)
unit-$(1): $(BUILD)/tests/$(1)
	$$(Q)BUILD='$(BUILD)' $$< $$(TESTS)
endef
$(foreach room,$(UNIT_ROOMS),$(eval $(call unit_rules,$(room))))

$(FUZZ_TESTS): $(BUILD)/tests/fuzz/%: $(BUILD)/obj/tests/fuzz/fuzz_%.o $(BUILD)/obj/tests/fuzz/replay.o \
               $(LIBRARY)
	$(link)

# With coverage as guide, from the corpus; what it finds beyond stays in the build's folder.
FUZZ_S     ?= 60
FUZZ_FLAGS := -O1 -g -fsanitize=fuzzer,address,undefined -fno-sanitize-recover=all
.PHONY: fuzz $(FUZZ_NAMES:%=fuzz-%)
fuzz: $(FUZZ_NAMES:%=fuzz-%)

$(FUZZ_NAMES:%=fuzz-%): fuzz-%: $(BUILD)/version.h
	$(Q)mkdir -p $(BUILD)/fuzz/$*.found
	$(call say,FUZZ,$*)clang-22 $(LANGUAGE) -Itests $(FUZZ_FLAGS) $(PACKAGE_CFLAGS) -o $(BUILD)/fuzz/$* \
	    tests/fuzz/fuzz_$*.c -ffunction-sections -Wl,--gc-sections $(LIBRARY_SOURCES) $(PACKAGE_LIBS)
	$(Q)$(BUILD)/fuzz/$* -max_total_time=$(FUZZ_S) -max_len=4096 -print_final_stats=1 \
	    -artifact_prefix=$(BUILD)/fuzz/ $(BUILD)/fuzz/$*.found tests/fuzz/corpus/$*

# Random scenarios in virtual time, and what must hold in all of them.
$(BUILD)/search: $(call objects_of,$(SEARCH_SOURCES)) $(LIBRARY)
	$(link)

SEEDS ?= 100000
# The tests that plant bugs compile and link by themselves.
PLANTING = BUILD='$(BUILD)' MODE='$(MODE)' CC='$(CC)' JOBS='$(JOBS)' PLANT_CFLAGS='$(ALL_CFLAGS)' \
           PLANT_LDFLAGS='$(ALL_LDFLAGS)' PLANT_LIBS='$(PACKAGE_LIBS)'

.PHONY: search policy-mutants planted-bug mutants
search: $(BUILD)/search
	$(Q)$(BUILD)/search --seeds $(SEEDS) --jobs $(JOBS)

policy-mutants: $(BUILD)/search
	$(Q)$(PLANTING) tests/sim/mutants

mutants: all
	$(Q)BUILD='$(BUILD)' tests/mutants/run $(MUTANTS)

planted-bug: all
	$(Q)$(PLANTING) tests/sim/planted-bug

.PHONY: unit build-tests test run-tests gate run-gate asan check
unit: $(UNIT_ROOMS:%=unit-%)

build-tests: $(PROGRAMS) $(UNIT_TESTS) $(FUZZ_TESTS) $(BUILD)/search $(BUILD)/tables

parallel = $(if $(filter -j%,$(MAKEFLAGS)),,-j$(JOBS))

# A second make, which reads pkg-config again after the packages came.
test: deps
	$(Q)$(MAKE) $(parallel) run-tests

run-tests: build-tests
	$(Q)$(PLANTING) tests/run-all $(UNIT_TESTS) $(FUZZ_TESTS)

gate: deps
	$(Q)$(MAKE) $(parallel) run-gate

run-gate: all
	$(Q)$(BUILD)/bascule run -j 4 -o reports $(RUN_FLAGS) scenarios/gate scenarios/findings scenarios/canary; \
	    status=$$?; echo "reports: $(CURDIR)/reports"; exit $$status

.PHONY: goldens
goldens: all
	$(Q)BUILD='$(BUILD)' tests/sim/goldens --write

.PHONY: pictures
pictures: all
	$(Q)BUILD='$(BUILD)' tests/browser/run --pictures '$(BUILD)/pictures' $(PAGES)
	@echo "pictures: $(BUILD)/pictures"

.PHONY: bench
bench: all
	$(Q)BUILD='$(BUILD)' tests/bench/run

# A folder given by the caller gets a subfolder, so that the two kinds of objects do not mix.
ASAN_BUILD = $(if $(filter command environment,$(firstword $(origin BUILD))),$(BUILD)/asan,build/asan)

.PHONY: build-asan
build-asan: deps
	$(Q)$(MAKE) $(parallel) MODE=asan build-tests BUILD='$(ASAN_BUILD)'

asan: deps
	$(Q)$(MAKE) $(parallel) MODE=asan run-tests BUILD='$(ASAN_BUILD)'

check: deps
	$(Q)for target in fmt-check tidy layers shellcheck lint-python lint-js test asan; do \
	    echo "== $$target"; $(MAKE) $$target || exit 1; done

# ---- Rules of the house ----------------------------------------------------------------------

C_FILES = $(sort $(filter %.c %.h,$(call files_below,harness backends-stub tests tools)))
SHELL_SCRIPTS = $(shell grep -lsE '^\#!.*\b(ba)?sh$$' .ci/* clients/*/* tests/* tests/browser/* tests/sim/* tests/situations/* tests/tools/* tests/watch/* tests/watch/bin/* tools/* docs/ci/* scenarios/*/*/*)
BATS_FILES    = $(wildcard tests/bats/*.bats tests/bats/*.bash)

# Programs without a suffix count by their first line.
PYTHON_FILES = $(shell find .ci clients docs harness scenarios tests tools -name node_modules -prune -o -type f -exec \
    awk 'FNR == 1 && (/^\#!.*python/ || FILENAME ~ /\.py$$/) { print FILENAME } { nextfile }' {} +)

.PHONY: layers fmt fmt-check tidy shellcheck lint-python lint-js
layers: $(BUILD)/version.h
	$(Q)CC='$(CC)' FLAGS='$(LANGUAGE) $(WARNINGS) $(PACKAGE_CFLAGS) $(CMOCKA_CFLAGS)' \
	    BUILD='$(BUILD)' tools/layers

fmt:
	$(Q)clang-format-22 -i $(C_FILES)

fmt-check: deps
	$(Q)clang-format-22 --dry-run -Werror $(C_FILES)

TIDY_FILES ?= $(filter %.c,$(C_FILES))
tidy: $(BUILD)/version.h
	$(Q)printf '%s\n' $(TIDY_FILES) | xargs -P$(JOBS) -n1 tools/tidy \
	    $(LANGUAGE) $(WARNINGS) -Itests $(PACKAGE_CFLAGS) $(CMOCKA_CFLAGS)

shellcheck: deps
	$(Q)shellcheck -x $(SHELL_SCRIPTS)
	$(Q)shellcheck -s bash completions/bascule.bash
	$(Q)$(if $(BATS_FILES),shellcheck -x $(BATS_FILES))

lint-python: deps
	$(Q)flake8 $(PYTHON_FILES)
	$(Q)mypy --cache-dir='$(BUILD)/mypy' $(filter-out tests/%,$(PYTHON_FILES))

lint-js: deps
	$(Q)tests/browser/lint '$(BUILD)/lint'

# ---- Installation ----------------------------------------------------------------------------

BIN_DIR   = $(DESTDIR)$(PREFIX)/bin
SHARE_DIR = $(DESTDIR)$(PREFIX)/share/bascule
DOC_DIR   = $(DESTDIR)$(PREFIX)/share/doc/bascule
MAN_DIR   = $(DESTDIR)$(PREFIX)/share/man
COMPLETION = $(DESTDIR)$(PREFIX)/share/bash-completion/completions/bascule

# Nothing, not everything, where none of the folders exists.
files_below = $(if $(wildcard $(1)),$(shell find $(wildcard $(1)) -type f))

# Adapters without what npm installed into them.
CLIENT_FILES = $(shell find clients -name node_modules -prune -o -name __pycache__ -prune -o -type f -print)

MAN_PAGES = $(wildcard docs/man/*.[1-9])
# With what the documents show of other folders.
DOC_FILES = $(filter-out docs/man/%,$(call files_below,README.md docs reports/example)) \
            tests/invariants/README.md tests/mutants/README.md tests/tools/witness/README.md \
            tests/tools/junit.xsd tests/bench/bare.c tests/bench/chaos.yaml tests/soak.d/switches.yaml \
            tests/containers/compose.yaml tests/containers/haproxy.cfg
# docs/man/NAME.5 is man5/NAME.5 below the folder of manuals.
man_path  = man$(subst .,,$(suffix $(1)))/$(notdir $(1))

.PHONY: install uninstall dist deb deb-test clean deps build-deps help
# bascule looks for bascule-stub and bascule-proxy beside itself.
install: all
	$(Q)install -d '$(BIN_DIR)' '$(SHARE_DIR)/schemas' '$(DOC_DIR)'
	$(Q)install -m 755 $(PROGRAMS) '$(BIN_DIR)'
	$(Q)install -m 644 $(SCHEMAS) '$(SHARE_DIR)/schemas'
	$(Q)for file in $(call files_below,scenarios) $(CLIENT_FILES); do \
	    mode=644; [ ! -x "$$file" ] || mode=755; \
	    install -D -m $$mode "$$file" '$(SHARE_DIR)'/"$$file" || exit 1; done
	$(Q)for file in $(DOC_FILES); do \
	    install -D -m 644 "$$file" '$(DOC_DIR)'/"$$file" || exit 1; done
	$(Q)ln -sfn ../../bascule/scenarios ../../bascule/clients '$(DOC_DIR)'
	$(Q)$(foreach page,$(MAN_PAGES),install -D -m 644 $(page) '$(MAN_DIR)/$(call man_path,$(page))' &&) :
	$(Q)install -D -m 644 completions/bascule.bash '$(COMPLETION)'

uninstall:
	$(Q)rm -f $(patsubst $(BUILD)/%,'$(BIN_DIR)/%',$(PROGRAMS)) '$(COMPLETION)' \
	    $(foreach page,$(MAN_PAGES),'$(MAN_DIR)/$(call man_path,$(page))')
	$(Q)rm -rf '$(SHARE_DIR)' '$(DOC_DIR)'

dist:
	$(Q)BUILD='$(BUILD)' tools/dist

deb: all
	$(Q)BUILD='$(BUILD)' tools/deb

deb-test: deb
	$(Q)tests/tools/clean-system '$(BUILD)'/bascule_"$$(cat VERSION)_$$(dpkg --print-architecture)".deb || \
	    [ $$? -eq 77 ] # it says why no such system can be had here

clean:
	$(Q)rm -rf $(if $(filter file,$(origin BUILD)),build,'$(BUILD)')

deps:
	$(Q)tools/deps --check || tools/deps

build-deps:
	$(Q)tools/deps --build --check || tools/deps --build

help:
	@sed -n 's/^#: \{0,1\}//p' Makefile

#: make                build bascule, bascule-stub and bascule-proxy into $(BUILD), by default build/$(MODE)
#: make test           install what is missing, build, run all tests; ends with "N passed, N failed"
#: make gate           install what is missing, build, run the gate scenarios; reports in reports/
#: make search         random scenarios in virtual time against the client's invariants; SEEDS=100000
#: make policy-mutants bugs planted into the client, each of which that search must find;
#:                     planted-bug: one of them on its whole way to a scenario that fails for real
#: make mutants        bugs planted into a client that is a program, each of which the gate must
#:                     catch; the sound one must pass (MUTANTS='--write': tests/mutants/README.md too)
#: make fuzz           the parsers of streams and of clients' lines under libFuzzer; FUZZ_S=60 seconds each
#: make goldens        write the simulated traces of the shipped scenarios anew (tests/golden)
#: make tables         write the tables of the manual, the completion and the schemas anew, from those of the program
#: make pictures       reports of every kind as a browser shows them, in $(BUILD)/pictures; PAGES='minute told'
#:                     limits it
#: make bench          proxy beside HAProxy, speed of simulation, the gate at once, exec clients, requests
#:                     to one URL, the cost of isolation; $(BUILD)/bench.jsonl
#: make check          fmt-check, tidy, layers, shellcheck, lint-python, lint-js, test and asan
#: make asan           the tests once more with address and undefined-behaviour sanitizers
#: make unit           the unit tests of all rooms; unit-core and its like: those of one folder of tests/unit,
#:                     TESTS='pacer plan': only tests whose file or name has one of these words
#: make layers         each header compiles alone; the pure rooms call nothing they should not
#: make fmt fmt-check  clang-format, in place or only looking
#: make tidy           clang-tidy; TIDY_FILES='a.c b.c' limits it
#: make shellcheck     shellcheck over the scripts and the Bats files
#: make lint-python    flake8 over all Python, mypy over what is no test
#: make lint-js        ESLint over all JavaScript, tsc over the adapters
#: make install        DESTDIR and PREFIX as usual (PREFIX is /usr/local); make uninstall
#: make dist deb       $(BUILD)/bascule-VERSION.tar.gz of what git knows; a Debian package beside it
#: make deb-test       the package in a clean Debian made for it: installed, used, purged
#: make deps           install the missing Debian packages, or print the command that does; build-deps: only
#:                     those that make all, install and deb need
#: make clean          remove build/
#:
#: MODE=debug|release|asan|tsan   BUILD=folder   CC=gcc|clang-22   V=1 (show commands)   JOBS=n
