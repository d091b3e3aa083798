package io.flotilla.protocol.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Parses sizes in bytes: {@code 1000}, {@code 64KiB}, {@code 128MB}, {@code 1.5GiB}. With {@code i} a step is 1024, as
 * in {@code Mi} and {@code MiB}; without it is 1000, as on disks' labels.
 *
 * <p>A single letter is rejected: {@code 128M} is 128 * 1024² to a JVM and to {@code dd}, and 128 * 1000² to
 * Kubernetes.
 */
public final class SizeText {
    private static final Pattern PLAIN = Pattern.compile("[+-]?[0-9]+");

    private static final String EXAMPLES = "write bytes as a number, or with a unit such as 64KiB, 128MiB or 1GB";

    /** How often a unit multiplies by 1000 or by 1024. */
    private static final Map<Character, Integer> STEPS = Map.of('k', 1, 'm', 2, 'g', 3, 't', 4, 'p', 5);

    private SizeText() {}

    /**
     * Returns the number of bytes, rounded down, as for {@code 1.1KiB}.
     *
     * @throws UnclearText if the text is not a size, or exceeds 2^63-1 bytes
     */
    public static long parse(String text) {
        if (PLAIN.matcher(text.strip()).matches()) {
            try {
                return Long.parseLong(text.strip());
            } catch (NumberFormatException beyondLong) {
                throw new UnclearText(text, "is too large");
            }
        }
        List<Amount> amounts = Amount.listIn(text, "is not a size; " + EXAMPLES);
        if (amounts.size() > 1) {
            throw new UnclearText(text, "is more than one size; " + EXAMPLES);
        }
        Amount amount = amounts.get(0);
        BigDecimal bytes = amount.number().multiply(bytesOf(text, amount));
        if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new UnclearText(text, "is too large");
        }
        return bytes.setScale(0, RoundingMode.DOWN).longValueExact();
    }

    private static BigDecimal bytesOf(String text, Amount amount) {
        String unit = amount.lowerCaseUnit();
        if (unit.equals("b") || unit.equals("byte") || unit.equals("bytes")) {
            return BigDecimal.ONE;
        }
        Integer steps = unit.isEmpty() ? null : STEPS.get(unit.charAt(0));
        if (steps != null) {
            String rest = unit.substring(1);
            if (rest.isEmpty()) {
                throw twoReadings(text, amount, steps);
            }
            if (rest.equals("b")) {
                return BigDecimal.valueOf(1000).pow(steps);
            }
            if (rest.equals("i") || rest.equals("ib")) {
                return BigDecimal.valueOf(1024).pow(steps);
            }
        }
        throw new UnclearText(text, "is not a size; " + EXAMPLES);
    }

    private static UnclearText twoReadings(String text, Amount amount, int steps) {
        String number = amount.number().toPlainString();
        String letter = amount.unit().toUpperCase(Locale.ROOT);
        return new UnclearText(
                text,
                "could mean " + reading(number, letter + "iB", amount, 1024, steps) + " or "
                        + reading(number, letter + "B", amount, 1000, steps) + "; write the one you mean");
    }

    private static String reading(String number, String unit, Amount amount, int step, int steps) {
        BigDecimal bytes = amount.number().multiply(BigDecimal.valueOf(step).pow(steps));
        return number + unit + " (" + bytes.setScale(0, RoundingMode.DOWN).toPlainString() + " bytes)";
    }
}
