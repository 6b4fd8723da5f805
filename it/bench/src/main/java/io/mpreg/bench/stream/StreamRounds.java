package io.mpreg.bench.stream;

import io.mpreg.bench.Options;
import io.mpreg.bench.WarmUp;
import io.mpreg.bench.queue.SendLoop;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The parts that compare streams. In each round all subjects take their turn, MPREG first. */
final class StreamRounds {
    private static final String APPENDED = "messages_per_s";
    private static final double LIVE_SHARE_TARGET = 0.8;

    private final List<StreamSubject> subjects;
    private final StreamSubject mpreg;

    private final Options options;
    private final Lines lines;
    private final Map<String, Object> settings;
    private final int rounds;
    private final double seconds;

    private interface Turn {
        double take(StreamSubject subject) throws Exception;
    }

    /** The values of one metric for each subject. */
    private final class Metric {
        final String name;
        final Map<StreamSubject, Series> values = new LinkedHashMap<>();

        Metric(String name) {
            this.name = name;
        }

        Series of(StreamSubject subject) {
            return values.computeIfAbsent(subject, any -> new Series());
        }

        void round(List<StreamSubject> some, Turn turn) throws Exception {
            for (StreamSubject subject : some) {
                awaitDisk();
                of(subject).add(turn.take(subject));
            }
            progress();
        }

        void progress() {
            StringBuilder said = new StringBuilder(name + ", round " + of(mpreg).rounds());
            values.forEach(
                    (subject, series) ->
                            said.append(", %s %.2f".formatted(subject.name(), series.last())));
            lines.progress(said.toString());
        }

        void print() {
            values.keySet().forEach(subject -> print(name, subject));
        }

        private void print(String metric, StreamSubject subject) {
            Map<String, Object> all = new TreeMap<>(settings);
            all.putAll(subject.facts());
            if (subject.name().startsWith(StreamSubject.MPREG)) {
                lines.result(metric, of(subject), all);
            } else {
                lines.peer(subject.name(), metric, of(subject), all);
            }
        }

        void print(StreamComparison comparison) {
            String metric = comparison.prefix() + name;
            Optional<StreamSubject> own = named(comparison.mpreg());
            if (own.isEmpty()) {
                return;
            }
            for (StreamSubject subject : subjectsOf(List.of(comparison))) {
                print(metric, subject);
                Double target = comparison.targets().get(subject.name());
                if (target != null) {
                    lines.ratio(metric, subject.name(), of(own.get()), of(subject), target);
                }
            }
        }
    }

    /** Prepares rounds for subjects, the first of which is MPREG. */
    StreamRounds(
            List<StreamSubject> subjects,
            Options options,
            Lines lines,
            Map<String, Object> settings) {
        this.subjects = subjects;
        this.mpreg = subjects.get(0);
        this.options = options;
        this.lines = lines;
        this.settings = settings;
        rounds = options.number("rounds", options.quick() ? 3 : 5);
        seconds = options.seconds("seconds", options.quick() ? 0.5 : 5);
    }

    /** Returns the subjects of those comparisons whose stream of MPREG takes part. */
    private List<StreamSubject> subjectsOf(List<StreamComparison> comparisons) {
        List<StreamComparison> made =
                comparisons.stream().filter(one -> named(one.mpreg()).isPresent()).toList();
        return subjects.stream()
                .filter(subject -> made.stream().anyMatch(one -> one.has(subject.name())))
                .toList();
    }

    private Optional<StreamSubject> named(String name) {
        return subjects.stream().filter(subject -> subject.name().equals(name)).findAny();
    }

    /** The subjects of a product share their code, so the first warms most of it up. */
    private double warmUpSeconds(StreamSubject subject) {
        double seconds = WarmUp.seconds(options, subject.name());
        return subject.name().contains("-") ? seconds / 3 : seconds;
    }

    /* A subject that does not force leaves a gigabyte to write, which would slow the next turn. */
    private static void awaitDisk() throws IOException, InterruptedException {
        new ProcessBuilder("/bin/sync").inheritIO().start().waitFor();
    }

    void warmUp() throws Exception {
        lines.progress("warming up");
        for (StreamSubject subject : subjects) {
            subject.traffic().run(warmUpSeconds(subject));
        }
    }

    /** Measures the live traffic, beside the same traffic through an ordinary queue of MPREG. */
    void append(SendLoop queue) throws Exception {
        queue.run(WarmUp.seconds(options, StreamSubject.MPREG));
        Metric appended = new Metric(APPENDED);
        Series queued = new Series();
        for (int round = 0; round < rounds; round++) {
            awaitDisk();
            queued.add(queue.run(seconds));
            appended.round(
                    subjectsOf(StreamComparison.APPEND), subject -> subject.traffic().run(seconds));
        }
        StreamComparison.APPEND.forEach(appended::print);
        lines.peer("queue", APPENDED, queued, settings);
        lines.ratio(APPENDED, "queue", appended.of(mpreg), queued, 1);
    }

    /** Gives the streams enough messages for a replay, and warms up their readers. */
    void fill(int messages) throws Exception {
        lines.progress("filling the streams, and warming up their readers");
        List<StreamSubject> paging = subjectsOf(StreamComparison.BY_PAGES);
        for (StreamSubject subject : subjectsOf(StreamComparison.BY_GROUP)) {
            subject.traffic().run(messages);
            long end = System.nanoTime() + (long) (warmUpSeconds(subject) * 0.5e9);
            do {
                subject.replayByGroup(messages);
                if (paging.contains(subject)) {
                    subject.replayByPages(messages);
                }
            } while (System.nanoTime() - end < 0);
        }
    }

    /** Measures the reading of old messages while nothing is sent. */
    void replay(int messages) throws Exception {
        Metric byGroup = new Metric("group_replay_per_s");
        Metric byPages = new Metric("page_replay_per_s");
        for (int round = 0; round < rounds; round++) {
            byGroup.round(
                    subjectsOf(StreamComparison.BY_GROUP),
                    subject -> subject.replayByGroup(messages));
            byPages.round(
                    subjectsOf(StreamComparison.BY_PAGES),
                    subject -> subject.replayByPages(messages));
        }
        StreamComparison.BY_GROUP.forEach(byGroup::print);
        StreamComparison.BY_PAGES.forEach(byPages::print);
    }

    /** Measures the live traffic with and without a replay of the same stream. */
    void beside(int messages) throws Exception {
        Metric alone = new Metric("live_alone_per_s");
        Metric live = new Metric("live_beside_replay_per_s");
        Metric replay = new Metric("replay_beside_live_per_s");
        Metric share = new Metric("live_share");
        for (int round = 0; round < rounds; round++) {
            share.round(
                    subjectsOf(StreamComparison.BY_PAGES),
                    subject -> {
                        alone.of(subject).add(subject.traffic().run(seconds));
                        awaitDisk();
                        var together = subject.replayBesideTraffic(messages, seconds);
                        live.of(subject).add(together.live());
                        replay.of(subject).add(together.replay());
                        return together.live() / alone.of(subject).last();
                    });
        }
        List.of(live, replay, share).forEach(Metric::print);
        lines.ratio(live.name, "alone", live.of(mpreg), alone.of(mpreg), LIVE_SHARE_TARGET);
    }
}
