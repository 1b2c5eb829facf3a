/**
 * A product's settings in its own terms: how a descriptor declares them, how they are read from users' files, and how
 * they are written into a launch. Start at {@link dev.longhaul.chaos.product.tuning.Tuning} for the timing settings,
 * and at {@link dev.longhaul.chaos.product.tuning.ProductSettings} for the others. The wrappers around users' files
 * are data, which the resource {@code common.yaml} describes.
 *
 * <p>The files contain credentials and addresses. No message of this package quotes a value other than the number or
 * the switch of a declared setting.
 */
package dev.longhaul.chaos.product.tuning;
