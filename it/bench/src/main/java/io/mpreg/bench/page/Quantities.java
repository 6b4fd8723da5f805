package io.mpreg.bench.page;

import io.mpreg.bench.report.Line;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** The notation of measured values. */
final class Quantities {

    private static final MathContext DIGITS = new MathContext(3);

    private Quantities() {}

    /** Returns the median of a result with the unit that ends its metric's name. */
    static String of(Line result) {
        if (result.isRate()) {
            return scaled(result.median()) + "/s";
        }
        String suffix = result.metric().substring(result.metric().lastIndexOf('_') + 1);
        return switch (suffix) {
            case "bytes" ->
                    rounded(result.median()).doubleValue() < 1e3
                            ? digits(result.median()) + " bytes"
                            : digits(result.median() / 1024) + " KiB";
            case "us" ->
                    rounded(result.median()).doubleValue() < 1e3
                            ? digits(result.median()) + " µs"
                            : digits(result.median() / 1e3) + " ms";
            case "mib" -> digits(result.median()) + " MiB";
            case "percent" -> digits(result.median()) + " %";
            case "ns", "ms", "s" -> digits(result.median()) + " " + suffix;
            default -> scaled(result.median());
        };
    }

    /** Returns three significant digits, in millions or with commas between the thousands. */
    static String scaled(double value) {
        double size = rounded(value).abs().doubleValue();
        if (size >= 1e6) {
            return digits(value / 1e6) + " million";
        }
        return size >= 1e3 ? String.format(Locale.ROOT, "%,.0f", rounded(value)) : digits(value);
    }

    static String ratio(double value) {
        return value < 10 ? String.format(Locale.ROOT, "%.2f", value) : digits(value);
    }

    private static String digits(double value) {
        return rounded(value).stripTrailingZeros().toPlainString();
    }

    private static BigDecimal rounded(double value) {
        return BigDecimal.valueOf(value).round(DIGITS);
    }
}
