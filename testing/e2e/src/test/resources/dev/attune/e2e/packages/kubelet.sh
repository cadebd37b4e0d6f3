# Stands in for the kubelet in the full run, which has no Kubernetes. Uses the image that container.sh has built.
# Each pod gets a network and mounts of its own, and the command, variables, user, secrets and probes of its specification.
# /tmp/SET.json holds the StatefulSet of the pods SET-N, and /tmp/secrets has a folder for each Secret.
declare -A process address
last_address=10

set_says() { jq -r "$2" "/tmp/${1%-*}.json"; }
pod_says() { set_says "$1" ".spec.template.spec | $2"; }
host_name() { echo "$1.$(set_says "$1" .spec.serviceName)"; }

# A volume is handed to the pod's group at each start.
prepare_volume() {
  local folder=/tmp/$1/$2 group secret
  group=$(pod_says "$1" .securityContext.fsGroup)
  secret=$(pod_says "$1" ".volumes[] | select(.name == \"$2\") | .secret.secretName // empty")
  if [ -n "$secret" ]; then
    install -D -t "$folder" -g "$group" -m 440 "/tmp/secrets/$secret"/*
    return
  fi
  mkdir -p "$folder/lost+found"
  chgrp -R "$group" "$folder"
  chmod -R ug+rwX "$folder"
  find "$folder" -type d -exec chmod g+s {} +
}

# Replaces this shell by a container of the pod $1. $2 is the container's path in the specification.
enter() {
  local pod=$1 container=$2 mounts='' volume path command variables
  # The pod's /tmp covers the folders of the other volumes, so it is mounted last.
  while read -r volume path; do
    mounts+="mkdir -p $path; mount --bind /tmp/$pod/$volume $path; "
  done < <(pod_says "$pod" "$container"'.volumeMounts | sort_by(.mountPath == "/tmp")[] | .name + " " + .mountPath')
  [ "$(pod_says "$pod" "$container.securityContext.readOnlyRootFilesystem")" != true ] || mounts+='mount -o remount,bind,ro /; '
  eval "command=($(pod_says "$pod" "$container | .command + .args | @sh"))"
  eval "variables=($(pod_says "$pod" "$container"' |
    reduce .env[] as $each ({}; . as $before
      | .[$each.name] = ($each.value // {"metadata.name": "'"$pod"'"}[$each.valueFrom.fieldRef.fieldPath // ""] // ""
        | gsub("\\$\\((?<name>\\w+)\\)"; $before[.name])))
    | to_entries | map(.key + "=" + .value) | @sh'))"
  exec nsenter --net="/tmp/net${address[$pod]##*.}" unshare --mount sh -ec "$mounts"'exec "$@"' pod \
    setpriv --reuid "$(pod_says "$pod" .securityContext.runAsUser)" --regid "$(pod_says "$pod" .securityContext.runAsGroup)" \
    --clear-groups --no-new-privs env "${variables[@]}" "${command[@]}"
}

# Each start brings a new address, and the pod's name leads to it from then on.
start() {
  local pod=$1 n=$((++last_address)) volume
  address[$pod]=10.79.0.$n
  touch "/tmp/net$n"
  unshare --net="/tmp/net$n" ip link set lo up
  ip link add "pod$n" master hub up type veth peer name eth0 netns "/tmp/net$n"
  nsenter --net="/tmp/net$n" sh -c "ip address add ${address[$pod]}/24 dev eth0 && ip link set eth0 up"
  echo "${address[$pod]} $(host_name "$pod")" >> /etc/hosts
  rm -rf "/tmp/$pod/tmp"
  for volume in $(pod_says "$pod" '.containers[0].volumeMounts[].name'); do prepare_volume "$pod" "$volume"; done
  enter "$pod" '.containers[0]' >> "/tmp/$pod.log" 2>&1 &
  process[$pod]=$!
}

remove_host() {
  local others
  others=$(grep -v " $1\$" /etc/hosts)
  echo "$others" > /etc/hosts
}

delete() {
  kill "${process[$1]}"
  wait "${process[$1]}"
  ip link delete "pod${address[$1]##*.}"
  remove_host "$(host_name "$1")"
}

passes() {
  local url deadline=$((SECONDS + 240))
  url=$(pod_says "$1" ".containers[0] | .$2.httpGet as \$get | .ports[] | select(.name == \$get.port)
    | \"\(\$get.scheme)://${address[$1]}:\(.containerPort)\(\$get.path)\"")
  until curl -fsk --max-time 5 "$url" > /dev/null; do
    kill -0 "${process[$1]}" && [ $SECONDS -lt $deadline ] || { echo "$1 fails its $2" && exit 1; }
    sleep 0.5
  done
}

trap '[ $? = 0 ] || tail -n 30 /tmp/attune-*.log' EXIT
ip link add hub up type bridge
ip address add 10.79.0.1/24 dev hub
grep -qw localhost /etc/hosts || echo '127.0.0.1 localhost' >> /etc/hosts
# What Kubernetes tells every pod about a service called attune.
export ATTUNE_SERVICE_HOST=10.79.0.2 ATTUNE_SERVICE_PORT=7420 ATTUNE_PORT=tcp://10.79.0.2:7420
# The pods are too short-lived for the optimizing compiler. Their JVMs cache addresses forever, unless the node prevents it.
export ATTUNE_JAVA_OPTS='-XX:TieredStopAtLevel=1 -Dsun.net.inetaddr.ttl=-1'
