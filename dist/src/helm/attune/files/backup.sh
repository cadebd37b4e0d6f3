attune cluster snapshot save "/backup/$CLUSTER-$(date -u +%Y%m%dT%H%M%SZ).snapshot"
