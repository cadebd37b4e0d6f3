# A node reads its encryption keys from its data directory.
[ ! -e /secrets/token/secret-keys ] || install -m 600 /secrets/token/secret-keys /data/
[ -z "$FOUNDED" ] || FOUNDERS=
case ,$FOUNDERS in
  *,"$ATTUNE_SERVER_ID"=*) export ATTUNE_SERVER_PEERS="$FOUNDERS" ;;
  *)
    export ATTUNE_SERVER_JOIN="$CLUSTER:7420" ATTUNE_SERVER_PEERS="$ATTUNE_SERVER_ID=$PEER_ADDRESS"
    trap 'exit 1' TERM
    [ -e /data/identity.properties ] || until bash -c ": < /dev/tcp/$CLUSTER/7420" 2> /dev/null; do
      echo "Waiting for a ready node behind the Service $CLUSTER" && sleep 5
    done
    set -- "$ROLE"
    ;;
esac
exec attune server "$@"
