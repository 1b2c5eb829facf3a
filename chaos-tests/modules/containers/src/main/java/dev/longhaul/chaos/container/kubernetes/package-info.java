/**
 * Runs a Helm chart on Kubernetes, as a Compose project with one service per node. Start at
 * {@link dev.longhaul.chaos.container.kubernetes.Kubernetes}. The resource {@code node.sh} explains a node's network.
 */
package dev.longhaul.chaos.container.kubernetes;
