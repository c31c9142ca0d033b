# Add this job to .gitlab-ci.yml. It gates each merge request by your scenarios
# in scenarios/, and compares it with the last pipeline of the default branch.
failover:
  stage: test
  # If the runner's containers are privileged, each scenario gets a network of
  # its own. Otherwise scenarios take turns, and those that drop packets are
  # skipped: exit status 3.
  image: debian:12
  timeout: 1h
  variables:
    # Where git clones bascule's sources from, and a tag of them; empty means
    # the newest. They are set here because merge requests of forks cannot see
    # the project's variables. No secret is needed.
    BASCULE_URL: https://example.org/bascule.git
    BASCULE_REF: ''
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      variables:
        BASE_POLICY: pull-push
        WORSE: tell
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      variables:
        BASE_POLICY: pull
  # The reports of the default branch. Merge requests read them, and only a job
  # that passed writes them.
  cache:
    key: failover-base
    paths: [base/]
    policy: $BASE_POLICY
    unprotect: true
  # Add here what your own servers and clients need.
  before_script:
    - apt-get update -q
    - apt-get install -y -q --no-install-recommends ca-certificates git make
    - >-
      git clone --depth 1 ${BASCULE_REF:+--branch "$BASCULE_REF"}
      "$BASCULE_URL" bascule
    - make -C bascule build-deps
    - make -C bascule -j2 deb
    - apt-get install -y -q ./bascule/build/release/bascule_*.deb
  script:
    - sh bascule/docs/ci/gate.sh scenarios
    - |
      if [ "$BASE_POLICY" = pull-push ]; then
          rm -rf base
          cp -R reports base
      fi
  # It has no `retry`: bascule repeats a run that noise has spoiled, and a second
  # try would let a node through that dies only now and then.
  artifacts:
    when: always
    expose_as: failover
    paths: [reports/]
    reports:
      junit: reports/*.xml
