/**
 * Drafts {@code longhaul.yaml}. {@code ComposeModel} and {@code ChartModel} translate a project into workloads,
 * {@code Inference} finds the system to test, and {@code Draft} and {@code ChartDraft} write the file. Start at
 * {@link dev.longhaul.chaos.product.draft.Draft}. What Longhaul knows about images is data: the resource
 * {@code recipes.yaml}, and one template for each product.
 */
package dev.longhaul.chaos.product.draft;
