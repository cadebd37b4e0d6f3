# Removes the members that the arguments name, while their pods still run and vote. A member that is down cannot be drained.
attune cluster members > /tmp/members
for member; do
  grep -q "^$member " /tmp/members || continue
  leaving="$leaving $member"
  # Removing the leader would leave the cluster without one until the next election.
  ! grep -q "^$member  *voter  *leader " /tmp/members || attune cluster transfer "$FIRST_VOTER"
  attune cluster drain "$member" || true
done
# A drained pod leaves its Service after three failed readiness probes, which are 5 seconds apart.
sleep 25
for member in $leaving; do attune cluster remove "$member"; done
