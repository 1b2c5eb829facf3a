title: One OpenBao cluster across all regions, with default timeouts
system: openbao
