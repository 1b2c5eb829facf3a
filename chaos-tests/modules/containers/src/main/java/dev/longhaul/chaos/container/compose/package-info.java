/**
 * Reads a user's Docker Compose project, and rewrites it for a test. Start at
 * {@link dev.longhaul.chaos.container.compose.ComposeProject}, the model that Compose itself has resolved. A
 * {@link dev.longhaul.chaos.container.compose.ComposeStack} adds the user's choices, and
 * {@link dev.longhaul.chaos.container.compose.IsolatedModel} derives the model that a cluster runs.
 */
package dev.longhaul.chaos.container.compose;
