package dev.longhaul.results.page.chart;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.FontMetrics;
import java.awt.Graphics;
import java.awt.GraphicsConfiguration;
import java.awt.Image;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.PathIterator;
import java.awt.geom.Rectangle2D;
import java.awt.image.ImageObserver;
import java.awt.image.RenderedImage;
import java.awt.image.renderable.RenderableImage;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.apache.xmlgraphics.java2d.AbstractGraphics2D;
import org.apache.xmlgraphics.java2d.GraphicContext;

/** Turns the shapes that XChart paints into SVG paths. It refuses text and images, so it needs no fonts. */
final class MarkCanvas extends AbstractGraphics2D {
    /** How far a flattened curve may stray, in pixels. */
    private static final double FLATNESS = 0.1;

    /** @param end the last point of a line, where another may continue it; null for other shapes */
    private record Mark(StringBuilder data, String style, String end) {}

    private final List<Mark> marks;

    MarkCanvas() {
        super(false);
        gc = new GraphicContext();
        marks = new ArrayList<>();
    }

    private MarkCanvas(MarkCanvas parent) {
        super(parent);
        marks = parent.marks;
    }

    /** One path element for each mark, in the order of painting. */
    String svg() {
        Svg svg = new Svg();
        marks.forEach(mark -> svg.add("path", "d", mark.data, "style", mark.style));
        return svg.toString();
    }

    @Override
    public void fill(Shape shape) {
        // XChart's white background would hide the grid, and the dark theme.
        if (!getColor().equals(Color.WHITE)) {
            marks.add(new Mark(outline(placed(shape)), "fill:" + color(), null));
        }
    }

    @Override
    public void draw(Shape shape) {
        Shape placed = placed(shape);
        if (placed instanceof Line2D line) {
            addLine(point(line.getX1(), line.getY1()), point(line.getX2(), line.getY2()));
        } else {
            marks.add(new Mark(outline(placed), stroke(), null));
        }
    }

    /** XChart paints a curve segment by segment. Its dashes continue only if the segments form one path. */
    private void addLine(String from, String to) {
        String style = stroke();
        Mark last = marks.isEmpty() ? null : marks.get(marks.size() - 1);
        if (last != null && from.equals(last.end) && style.equals(last.style)) {
            marks.set(marks.size() - 1, new Mark(last.data.append('L').append(to), style, to));
        } else {
            marks.add(new Mark(new StringBuilder("M" + from + "L" + to), style, to));
        }
    }

    private Shape placed(Shape shape) {
        AffineTransform transform = getTransform();
        return transform.isIdentity() ? shape : transform.createTransformedShape(shape);
    }

    /** Rectangles and ellipses have short forms, which matters in a chart of a thousand dots. */
    private static StringBuilder outline(Shape shape) {
        StringBuilder data = new StringBuilder();
        if (shape instanceof Rectangle2D box) {
            return data.append("M" + point(box.getX(), box.getY()) + "h" + Svg.number(box.getWidth()) + "v"
                    + Svg.number(box.getHeight()) + "H" + Svg.number(box.getX()) + "z");
        }
        if (shape instanceof Ellipse2D oval) {
            String arc = "a" + point(oval.getWidth() / 2, oval.getHeight() / 2) + " 0 1 0 ";
            return data.append("M" + point(oval.getX(), oval.getCenterY()) + arc + point(oval.getWidth(), 0) + arc
                    + point(-oval.getWidth(), 0) + "z");
        }
        double[] at = new double[6];
        for (PathIterator path = shape.getPathIterator(null, FLATNESS); !path.isDone(); path.next()) {
            data.append(switch (path.currentSegment(at)) {
                case PathIterator.SEG_MOVETO -> "M" + point(at[0], at[1]);
                case PathIterator.SEG_LINETO -> "L" + point(at[0], at[1]);
                default -> "z";
            });
        }
        return data;
    }

    private static String point(double x, double y) {
        return Svg.number(x) + " " + Svg.number(y);
    }

    private String stroke() {
        BasicStroke stroke = (BasicStroke) getStroke();
        String style = "stroke-width:" + Svg.number(stroke.getLineWidth()) + ";stroke:" + color();
        if (stroke.getDashArray() != null) {
            StringJoiner dashes = new StringJoiner(",");
            for (float length : stroke.getDashArray()) {
                dashes.add(Svg.number(length));
            }
            style += ";stroke-dasharray:" + dashes;
        }
        return style + ";fill:none";
    }

    /** The theme's colors become CSS variables, so that they follow the light and dark themes. */
    private String color() {
        Color color = getColor();
        for (int i = 0; i < Theme.SERIES; i++) {
            if (color.equals(Theme.seriesPaint(i))) {
                return Theme.series(i);
            }
        }
        for (int i = 0; i < Theme.HEAT; i++) {
            if (color.equals(Theme.heatPaint(i))) {
                return Theme.heat(i);
            }
        }
        return "rgb(" + color.getRed() + "," + color.getGreen() + "," + color.getBlue() + ")";
    }

    @Override
    public Graphics create() {
        return new MarkCanvas(this);
    }

    @Override
    public void dispose() {
        // There is nothing to release.
    }

    @Override
    public void drawString(String text, float x, float y) {
        throw onlyShapes();
    }

    @Override
    public FontMetrics getFontMetrics(Font font) {
        throw onlyShapes();
    }

    @Override
    public boolean drawImage(Image image, int x, int y, ImageObserver observer) {
        throw onlyShapes();
    }

    @Override
    public boolean drawImage(Image image, int x, int y, int width, int height, ImageObserver observer) {
        throw onlyShapes();
    }

    @Override
    public void drawRenderedImage(RenderedImage image, AffineTransform transform) {
        throw onlyShapes();
    }

    @Override
    public void drawRenderableImage(RenderableImage image, AffineTransform transform) {
        throw onlyShapes();
    }

    @Override
    public void copyArea(int x, int y, int width, int height, int dx, int dy) {
        throw onlyShapes();
    }

    @Override
    public void setXORMode(Color color) {
        throw onlyShapes();
    }

    @Override
    public GraphicsConfiguration getDeviceConfiguration() {
        throw onlyShapes();
    }

    private static UnsupportedOperationException onlyShapes() {
        return new UnsupportedOperationException("XChart may paint only shapes; see Marks.bare");
    }
}
