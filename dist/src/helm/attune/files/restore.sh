# The upload gets its name when it is complete. After a failure, the container restarts and waits for another one.
trap 'exit 1' TERM
[ ! -e /data/identity.properties ] && [ -z "$FOUNDED" ] || exit 0
echo "Waiting for a backup in /tmp/restore.snapshot"
until [ -e /tmp/restore.snapshot ]; do sleep 1; done
mv /tmp/restore.snapshot /tmp/restoring.snapshot
set -- --restore-without-keys="$WITHOUT_KEYS"
if [ -e /secrets/token/secret-keys ]; then
  install -m 600 /secrets/token/secret-keys /tmp/
  set -- "$@" --restore-keys /tmp/secret-keys
fi
attune cluster snapshot restore /tmp/restoring.snapshot --data-dir /data --id "$POD" --peers "$FOUNDERS" --consensus "$CONSENSUS" "$@"
rm /tmp/restoring.snapshot
