install -m 600 /secrets/token/token /tmp/
attune cluster snapshot save "/backup/$CLUSTER-$(date -u +%Y%m%dT%H%M%SZ).snapshot"
