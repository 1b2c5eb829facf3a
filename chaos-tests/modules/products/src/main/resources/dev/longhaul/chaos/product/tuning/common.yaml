# How users' files hold a product's configuration. This file applies to all products, after the product's own file.
#
# A condition is 'CLAUSE and CLAUSE ...', and a clause is '[not ]KEY[ = VALUE]', with two regular expressions. KEY is a
# dotted path, '--flag', '$VARIABLE' or '@fact'. The built-in facts are @file (the file's name), @document (the
# product's own file; 'another' after the first), @excerpt (only its settings block), @values (a chart's key for one
# setting), @wrapper (the path of a wrapper with 'read'), @imports (variables come from elsewhere), @expansion
# (so do arguments), @partial (a systemd drop-in) and @tag (of the product's image).
#
# An absent setting has its default only in the product's own file, in its whole command, or with the fact @complete.
# Anywhere else, its value is assumed.
#
# files           Conditions, one of which holds for the product's own file.
# product         Its names, as any text about it has them.
# program         The name of its executable, image or container.
# variablePrefix  Each flag is also a variable with this prefix, and the product refuses both at once.
# members         The keys that count or list the cluster's members.
# identity        The keys that have one value per cluster. @resource names each resource that runs the product.
# systems         The first descriptor whose condition holds tests the file.
# locks           Likewise, the product that holds the leader's lock.
# lockMembers     The keys that list that product's hosts.
# preVote         For each 'product', whose name begins those of its systems, 'since' is the first version with pre-vote
#                 by default. The compared 'setting' turns it on with the value 'enabled', from the version 'settingSince'.
# lists           The files in systems/configuration that have the settings which a run takes from the user's file.
# compared        Settings that can change a result, but that no run takes. 'in' lists their blocks, by default those of
#                 the timing settings.
# checks          Conditions on all that was read, each with a remark: 'error', 'warning', 'doubt' (the file can be read
#                 in two ways), 'conflict' (the product does not start), 'difference' (no run reproduces it), 'untimed'
#                 (the timing settings do not govern failover) or 'unknown' (absent settings may be set elsewhere).
#                 'assume' gives the values of absent settings.
# wrappers        The first that fits a node of a YAML file, a flag or a variable applies. It may have a remark.
#   at            The end of the node's path. An item of a list is '-', and '^' is a whole document.
#   when          A condition on the keys below the node.
#   read, default The path of the content below the node, and the text to use if it is absent.
#   keys          For each setting that an operator overwrites, the path of its own key below the node.
#   as            configuration: a file as text or as a mapping; settings: the block of the timing settings;
#                 setting or fact: the value of 'name'; flags; variables; command; containers; data: of a ConfigMap;
#                 imports: envFrom; image; other: look further down; ignored.
program: '.*'
wrappers:
  # Kubernetes
  - {at: '^', when: 'kind = CustomResourceDefinition|CronJob', as: ignored}
  - {at: '^', when: 'kind = StatefulSet', read: spec.replicas, as: fact, name: members}
  - {at: 'metadata|status|description|notes?|comments?|\w*[aA]nnotations|\w*[lL]abels|\w+Probe|lifecycle|[^.]* \(replaced\)', as: ignored}
  - {at: 'containers', as: containers}
  - {at: 'data|stringData', as: data}
  - {at: 'envFrom', as: imports}
  - {at: image, as: image}
  - {at: chart, as: fact, name: image}
  # Variables and flags
  - {at: '\$EnvironmentFile|--env-file|env_file|extraEnvVars(CM|Secret)|existingConfig[mM]ap', as: fact, name: imports}
  - {at: '(?i)[$\w-]*(password|passwd|token|secret)', as: ignored}
  - {at: '\$\w*_(CONFIG|CONFIGURATION)', as: configuration}
  - {at: '(?i)\$\w*(opts|options|args|flags|params|exec|cmd|command)|--[a-z]{0,3}c', as: command}
  - {at: '[A-Z][A-Z\d]*_[A-Z\d_]+|--env|(?i:\w*env(s|ironment)?_?(vars|variables)?)|literals', as: variables}
  - {at: '(?i)\w*(commands?|args|arguments|flags|cmd)|entrypoint|shell|script', as: command}
  # Files in Helm values, operators' resources, Argo CD, Flux, cloud-init and Ignition
  - at: '(?i)(\w[\w-]*)?(conf|config|configuration|contents?|hcl)|file|inline|values|json|ya?ml|cfg'
    as: configuration
