package dev.attune.config.format;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Constant;

/**
 * Gives SnakeYAML's scanner a whole text. The library's own reader copies the current word for each further kilobyte, so a long
 * scalar or comment takes quadratic time. Its marks have no excerpt of the text. Not thread-safe.
 */
public final class YamlText extends StreamReader {
    private static final String NAME = "text";
    private static final int[] NO_EXCERPT = {};
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    private final int[] codePoints;
    // The index of the first character that YAML forbids, or the length.
    private final int printableEnd;
    private int index;
    private int documentStart;
    private int line;
    private int column;

    public YamlText(String text) {
        super("");
        codePoints = new int[text.codePointCount(0, text.length())];
        int end = codePoints.length;
        for (int i = 0, offset = 0; i < codePoints.length; i++) {
            codePoints[i] = text.codePointAt(offset);
            offset += Character.charCount(codePoints[i]);
            if (i < end && !isPrintable(codePoints[i])) end = i;
        }
        printableEnd = end;
    }

    @Override
    public int peek() {
        return peek(0);
    }

    @Override
    public int peek(int ahead) {
        if (index + ahead < printableEnd) return codePoints[index + ahead];
        if (printableEnd == codePoints.length) return 0;
        throw new ReaderException(NAME, printableEnd, codePoints[printableEnd], "special characters are not allowed");
    }

    @Override
    public void forward(int length) {
        for (int i = 0; i < length && index < codePoints.length; i++) {
            int passed = codePoints[index++];
            if (Constant.LINEBR.has(passed)
                    || (passed == '\r' && index < codePoints.length && codePoints[index] != '\n')) {
                line++;
                column = 0;
            } else if (passed != BYTE_ORDER_MARK) {
                column++;
            }
        }
    }

    @Override
    public String prefix(int length) {
        return new String(codePoints, index, Math.min(length, codePoints.length - index));
    }

    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        index += length;
        column += length;
        return prefix;
    }

    @Override
    public Mark getMark() {
        return new Mark(NAME, index, line, column, NO_EXCERPT, 0);
    }

    @Override
    public int getIndex() {
        return index;
    }

    @Override
    public int getLine() {
        return line;
    }

    @Override
    public int getColumn() {
        return column;
    }

    @Override
    public int getDocumentIndex() {
        return index - documentStart;
    }

    @Override
    public void resetDocumentIndex() {
        documentStart = index;
    }
}
