package io.mpreg.engine.admin.inquiry;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The filter, order and pages of a list. A cursor holds the position of the last item, so items
 * that come and go do not shift later pages.
 *
 * @param sort the default order
 * @param identity the fields that tell items apart
 * @param searched the fields in which the filter looks
 * @param size the default size of a page
 */
public record Paging(String sort, List<String> identity, List<String> searched, int size) {
    /** The largest page. */
    public static final int MAX_SIZE = 1_000;

    /** The usual size of a page. */
    public static final int SIZE = 100;

    /** The rows that one node has for a page, and the number of all its matching rows. */
    private record Candidates(List<Row> rows, long total) {}

    private static final String KEY = "$key";

    /** The characters of a text that decide its order. A cursor holds no more, so it fits a URL. */
    private static final int ORDERED_LENGTH = 256;

    /** Creates the paging of a list whose first identifying field is searched. */
    public static Paging by(String sort, String... identity) {
        return new Paging(sort, List.of(identity), List.of(identity[0]), SIZE);
    }

    /** Returns a copy that also searches these fields. */
    public Paging searching(String... fields) {
        return new Paging(
                sort, identity, Stream.concat(searched.stream(), Stream.of(fields)).toList(), size);
    }

    /** Returns a copy with the largest page as its default. */
    public Paging large() {
        return new Paging(sort, identity, searched, MAX_SIZE);
    }

    /** Returns the size of the requested page. */
    public static int limit(Inquiry in, int absent) {
        long limit = in.given().has("limit") ? in.given().whole("limit") : absent;
        if (limit < 1) {
            throw MpregRequestException.field("limit", "it must be at least 1, is " + limit);
        }
        return (int) Math.min(limit, MAX_SIZE);
    }

    /**
     * Returns the test of the parameter {@code filter}: a part of a text in any letter case, where
     * {@code *} and {@code #} stand for anything.
     */
    public static Predicate<String> filter(Inquiry in) {
        String[] parts = in.text("filter").strip().toLowerCase(Locale.ROOT).split("[*#]", -1);
        return text -> {
            String lower = text.toLowerCase(Locale.ROOT);
            int from = 0;
            for (String part : parts) {
                int at = lower.indexOf(part, from);
                if (at < 0) {
                    return false;
                }
                from = at + part.length();
            }
            return true;
        };
    }

    /** Returns the requested page of rows that are all at hand. */
    public Row page(Inquiry in, Stream<Row> rows, List<?> unanswered) {
        Candidates all = candidates(in, rows);
        return cut(in, all.rows, all.total, unanswered);
    }

    /**
     * Declares a list to which each member contributes rows, and returns the function that makes
     * its pages. A member sends only its candidates for the page.
     */
    public Function<Inquiry, Row> across(
            MemberSteps steps, String name, Function<Inquiry, Stream<Row>> own) {
        MemberSteps.Step<Candidates> step =
                steps.add(name, Row.form(Candidates.class), in -> candidates(in, own.apply(in)));
        return in -> {
            MemberAnswers<Candidates> all = step.everywhere(in);
            return cut(
                    in,
                    all.stream().flatMap(part -> part.rows.stream()).sorted(order(in)).toList(),
                    all.stream().mapToLong(Candidates::total).sum(),
                    all.silent());
        };
    }

    /** Counts the matching rows, and keeps one more than the page can take. */
    private Candidates candidates(Inquiry in, Stream<Row> rows) {
        Predicate<String> filter = filter(in);
        Comparator<Row> order = order(in);
        Optional<Row> after = position(in);
        int limit = limit(in, size);
        TreeSet<Row> first = new TreeSet<>(order);
        Map<String, Integer> repeats = new HashMap<>();
        rows.filter(row -> searchedTexts(row).anyMatch(filter))
                .forEachOrdered(
                        row -> {
                            String key =
                                    identity.stream()
                                            .map(field -> text(row, field))
                                            .collect(Collectors.joining("\n"));
                            row.put(KEY, bounded(key) + "\n" + repeats.merge(key, 1, Integer::sum));
                            if (after.isEmpty() || order.compare(row, after.get()) > 0) {
                                first.add(row);
                            }
                            if (first.size() > limit + 1) {
                                first.pollLast();
                            }
                        });
        return new Candidates(
                List.copyOf(first), repeats.values().stream().mapToLong(Integer::longValue).sum());
    }

    private Stream<String> searchedTexts(Row row) {
        return searched.stream().map(field -> row.getOrDefault(field, "").toString());
    }

    private Row cut(Inquiry in, List<Row> sorted, long total, List<?> unanswered) {
        List<Row> items = sorted.subList(0, Math.min(sorted.size(), limit(in, size)));
        Row page = new Row().with("items", items).with("total", total);
        if (items.size() < sorted.size()) {
            Row last =
                    new Row()
                            .withFrom(items.get(items.size() - 1), KEY, field(in))
                            .with("$sort", sort(in));
            last.computeIfPresent(
                    field(in),
                    (name, value) -> value instanceof String text ? beginning(text) : value);
            page.with(
                    "cursor",
                    Base64.getUrlEncoder().withoutPadding().encodeToString(Json.write(last)));
        }
        items.forEach(item -> item.remove(KEY));
        return page.with("unanswered", unanswered);
    }

    /** Returns a short text that stands for a text of any length in a URL. */
    public static String digest(String text) {
        return UUID.nameUUIDFromBytes(Json.write(text)).toString();
    }

    private static String beginning(String text) {
        return text.substring(0, Math.min(text.length(), ORDERED_LENGTH));
    }

    private static String bounded(String key) {
        return key.length() <= ORDERED_LENGTH ? key : beginning(key) + digest(key);
    }

    private Optional<Row> position(Inquiry in) {
        if (in.text("cursor").isEmpty()) {
            return Optional.empty();
        }
        Row last;
        try {
            last = Row.of(Json.parse(Base64.getUrlDecoder().decode(in.text("cursor"))));
        } catch (IllegalArgumentException | JsonException unreadable) {
            last = new Row();
        }
        if (!sort(in).equals(last.get("$sort"))) {
            throw MpregRequestException.field(
                    "cursor", "it is not from this list in this order; start without it");
        }
        return Optional.of(last);
    }

    private String sort(Inquiry in) {
        return in.text("sort").isEmpty() ? sort : in.text("sort");
    }

    private String field(Inquiry in) {
        return sort(in).replace("-", "");
    }

    private Comparator<Row> order(Inquiry in) {
        String field = field(in);
        Comparator<Row> ascending =
                Comparator.<Row>comparingDouble(
                                row ->
                                        row.get(field) instanceof Number number
                                                ? number.doubleValue()
                                                : 0)
                        .thenComparing(row -> beginning(text(row, field)))
                        .thenComparing(row -> Boolean.TRUE.equals(row.get(field)));
        return (sort(in).startsWith("-") ? ascending.reversed() : ascending)
                .thenComparing(row -> text(row, KEY));
    }

    private static String text(Row row, String field) {
        return row.get(field) instanceof String text ? text : "";
    }
}
