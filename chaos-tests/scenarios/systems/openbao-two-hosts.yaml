# Like openbao-replica, but every OpenBao node connects to whichever database accepts writes. If the primary's region is
# lost, the other node waits on its silent connections until TCP gives up. See docs/guides/compare-systems.md.
like: openbao-replica
title: OpenBao on PostgreSQL, with the primary and its standby in one connection URL
change:
  - from: "${database}/postgres?sslmode=disable"
    to: "${servers}/postgres?sslmode=disable&target_session_attrs=read-write&connect_timeout=3&application_name=${node}"
  # As in openbao-postgres: otherwise standbys serve reads directly from the database.
  - {from: 'log_format = "json"', to: "log_format = \"json\"\n        disable_standby_reads = true"}
  # The active node must start beside the primary, so only n0 may create the lock. Any node can take over an expired lock.
  - from: "valid_until timestamptz not null);"
    to: >-
      valid_until timestamptz not null);
      create or replace function n0_first() returns trigger language plpgsql as
      'begin return case when current_setting(''application_name'') = ''n0'' or exists (select from openbao_ha_locks)
      then new end; end';
      create or replace trigger n0_first before insert on openbao_ha_locks for each row execute function n0_first();
  # The operator takes 20 s to react.
  - {from: "select case when pg_is_in_recovery()", to: "select from pg_sleep(20); select case when pg_is_in_recovery()"}
  - {from: "step: promote the replica", to: "step: wait 20 s and promote the replica"}
