package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.wire.Fields;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A list of rates that are summed by one field, over all members. */
final class TrafficSums {
    /**
     * Rows with rates.
     *
     * @param error the most by which the rate of any key is too low, also of an absent one
     */
    record Part(List<Row> rows, double error) {}

    private final String key;
    private final UnaryOperator<String> spelling;
    private final Paging paging;
    private final MemberSteps.Step<Part> step;

    /**
     * Declares a list.
     *
     * @param spelling maps keys that mean the same to one
     * @param rate the field of the default order
     */
    TrafficSums(
            MemberSteps steps,
            String key,
            UnaryOperator<String> spelling,
            String rate,
            Function<Inquiry, Part> own) {
        this.key = key;
        this.spelling = spelling;
        this.paging = Paging.by("-" + rate, key);
        this.step =
                steps.add(
                        "traffic by " + key,
                        Row.form(Part.class),
                        in -> busiest(in, own.apply(in), rate));
    }

    Row page(Inquiry in) {
        MemberAnswers<Part> all = step.everywhere(in);
        return paging.page(
                        in, summed(all.stream().flatMap(part -> part.rows.stream())), all.silent())
                .with("errorPerSecond", all.stream().mapToDouble(Part::error).sum());
    }

    /* A member sends one large page at most; what it leaves out adds to the error. */
    private Part busiest(Inquiry in, Part own, String rate) {
        Predicate<String> filter = Paging.filter(in);
        String sort = in.text("sort").replace("-", "");
        List<Row> rows =
                summed(own.rows.stream().filter(row -> filter.test(name(row))))
                        .sorted(by(sort.endsWith("PerSecond") ? sort : rate).reversed())
                        .toList();
        double leftOut =
                rows.stream()
                        .skip(Paging.MAX_SIZE)
                        .mapToDouble(row -> Fields.of(row).number(rate))
                        .max()
                        .orElse(0);
        return new Part(rows.stream().limit(Paging.MAX_SIZE).toList(), own.error + leftOut);
    }

    /* The fields that are no numbers come from the busiest part. */
    private Stream<Row> summed(Stream<Row> rows) {
        Comparator<Row> busy = by(paging.sort().substring(1));
        return rows
                .collect(Collectors.groupingBy(row -> spelling.apply(name(row))))
                .values()
                .stream()
                .map(
                        parts -> {
                            Row sum = new Row();
                            sum.putAll(parts.stream().max(busy).orElseThrow());
                            sum.putAll(Row.sum(parts));
                            return sum;
                        });
    }

    private Comparator<Row> by(String rate) {
        return Comparator.<Row>comparingDouble(row -> Fields.of(row).number(rate))
                .thenComparing(this::name, Comparator.reverseOrder());
    }

    private String name(Row row) {
        return String.valueOf(row.get(key));
    }
}
