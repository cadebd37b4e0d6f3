# Save as .gitlab-ci.yml. The manual's page "Pipelines" has the variables and the trust rules.
.attune:
  image: buildpack-deps:bookworm-scm
  # The identity token lasts as long as this timeout. Without one, it lasts five minutes.
  timeout: 1h
  id_tokens:
    ATTUNE_TOKEN:
      aud: attune
  variables:
    # The history names the authors, who may not approve.
    GIT_DEPTH: "0"
  before_script:
    - cli=$(mktemp -d)
    - curl -fsSL --retry 3 -o "$cli/attune.tar.gz" "$ATTUNE_CLI_URL"
    - echo "$ATTUNE_CLI_SHA256  $cli/attune.tar.gz" | sha256sum --check
    - tar -xf "$cli/attune.tar.gz" -C "$cli" --strip-components 1
    - export PATH="$cli/bin:$PATH"

forecast:
  extends: .attune
  stage: test
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      changes: [config/**/*]
  script:
    # GitLab checks out only the branch, which may lack later merges.
    - git fetch origin "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
    - git -c user.name=Attune -c user.email=attune@localhost merge -m "Merge $CI_COMMIT_SHA with its target" FETCH_HEAD
    - attune apply prod config --prune --dry-run --markdown report.md
  after_script:
    # The job's own token may not comment. Without COMMENT_TOKEN, the merge request only links to the report.
    - |
      [ -s report.md ] || echo "Attune could not check this commit. See the job's log." > report.md
      if [ -n "$COMMENT_TOKEN" ]; then
        command -v jq || { apt-get update -q && apt-get install -qy jq; }
        # A later push finds the comment by its marker, and updates it.
        marker='<!-- attune prod -->'
        notes=$CI_API_V4_URL/projects/$CI_MERGE_REQUEST_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes
        api() { curl -fsS -H "PRIVATE-TOKEN: $COMMENT_TOKEN" "$@"; }
        id=$(api "$notes?sort=asc&per_page=100" | jq --arg marker "$marker" 'first(.[] | select(.body | startswith($marker)) | .id)')
        jq -Rs --arg marker "$marker" '{body: ($marker + "\n" + .)}' report.md > report.json
        if [ -n "$id" ]; then
          api -o /dev/null -X PUT --json @report.json "$notes/$id"
        else
          api -o /dev/null --json @report.json "$notes"
        fi
      fi
  artifacts:
    when: always
    expose_as: Attune forecast
    paths: [report.md]

apply:
  extends: .attune
  stage: deploy
  # One merge at a time. By default, GitLab does not deploy an older commit to an environment after a newer one.
  resource_group: attune-prod
  environment: attune-prod
  # A new merge takes over from a job that is waiting for its rollout, so that a revert stops the rollout at once.
  # Every pipeline of the branch cancels this job, so every one must run it too.
  interruptible: true
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - attune apply prod config --prune --wait
