/**
 * Drafts the file that stretches a Compose project, for {@code longhaul init}. Start at
 * {@link dev.longhaul.chaos.compose.init.Draft}. What Longhaul knows about images is data: the resource
 * {@code recipes.yaml}, and one template for each product.
 */
package dev.longhaul.chaos.compose.init;
