config=$(find_config prometheus.yml)

find_main() {
  find_process prometheus /etc/prometheus/prometheus.yml --config.file
}

# Prints the response to a path of the running server.
get() {
  address=$(arguments "$(find_main)" | tr '=' '\n' | sed -n '/^--web.listen-address$/{n;p;}' | head -n 1)
  address=$(echo "${address:-:9090}" | sed -E 's/^(0\.0\.0\.0|\[::\])?:/127.0.0.1:/')
  curl -fsS --noproxy '*' --max-time 5 "${PROMETHEUS_URL:-http://$address}$1"
}

read_reload_time() {
  get /metrics | grep '^prometheus_config_last_reload_success_timestamp_seconds'
}

has_reloaded() {
  now=$(read_reload_time) && [ "$now" != "$before" ]
}

check() {
  promtool check config "$config"
}

running() {
  find_main > /dev/null
}

reload() {
  main=$(find_main) || fail "prometheus is not running"
  before=$(read_reload_time) || fail "cannot read the metrics of prometheus; set PROMETHEUS_URL"
  kill -HUP "$main" || exit
  await has_reloaded || fail "prometheus kept its old configuration; see its log"
}

healthy() {
  get /-/ready > /dev/null
}

list_files() {
  { cat "$config" && echo && arguments "$(find_main)"; } | split_words | expand_paths
}
