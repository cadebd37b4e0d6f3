# Carries out the container file's steps; this machine is its base.
mkdir /context
tar xf /packages/attune-*.tar.gz -C /context --strip-components=1
cd /context
user=root words=
while read -r step rest; do
  case $step in
    COPY) cp -r ${rest% *} "${rest##* }" ;;
    RUN) bash -ec "$rest" ;;
    ENV) for each in $rest; do export "${each?}"; done ;;
    USER) user=$rest ;;
    ENTRYPOINT | CMD) words="$words $(printf '%s' "$rest" | tr -d '[],"')" ;;
    FROM | VOLUME | EXPOSE | '#'* | '') ;;
    *) echo "unknown step: $step" && exit 1 ;;
  esac
done < <(sed ':again; /\\$/ { N; s/\\\n//; b again }' deploy/container/Containerfile)
# The arguments of the documented docker run replace CMD. A published port leads to an address other than loopback.
arguments=$(sed -n 's/^#   docker run .* attune server/server/p' deploy/container/Containerfile)
[ "$words" = ' attune server' ]
ip address add 10.78.0.2/32 dev lo
setpriv --reuid "${user%:*}" --regid "${user#*:}" --clear-groups attune $arguments > /tmp/log 2>&1 &
until curl -fs http://10.78.0.2:7420/readyz > /dev/null; do
  kill -0 $! || { cat /tmp/log; exit 1; }
  sleep 0.1
done
[ "$(curl -s -o /dev/null -w '%{http_code}' http://10.78.0.2:7420/api/v1/cluster)" = 401 ]
client() { ATTUNE_ENDPOINTS=http://10.78.0.2:7420 ATTUNE_TOKEN_FILE=/data/admin-token attune "$@"; }
echo 'greeting=hello' | client put prod/orders/application.properties
client get prod/orders/application.properties | grep -x greeting=hello
# Images of Java applications set this variable.
options='-XX:+UseG1GC -javaagent:application-agent.jar'
JAVA_TOOL_OPTIONS=$options client exec prod/orders -- printenv JAVA_TOOL_OPTIONS | grep -xFe "$options"
curl -fs http://10.78.0.2:7420/manual/ | cmp - /opt/attune/manual/index.html
test -s /opt/attune/cds/*/client-*.aot
test -f /usr/share/attune/deploy/files/reload-nginx.sh
kill -TERM $!
wait $!
echo "built and used"
