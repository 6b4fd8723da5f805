package io.mpreg.engine.definitions;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Entry;
import io.mpreg.engine.definitions.spi.ScheduleEntry;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.definitions.spi.Shapes;
import io.mpreg.engine.schedule.NodeSchedules;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The schedules of a file. The importer becomes the author of those that it changes. */
record ScheduleSection(NodeSchedules schedules) implements SectionHandler {

    private static final String SCHEDULE = Section.SCHEDULES.kind();
    private static final Map<String, Object> DEFAULTS =
            Shapes.SCHEDULE.settings(new ScheduleEntry(ScheduleSpec.of("any"), Optional.of(false)));

    private static Map<String, Object> chosen(ScheduleSpec spec, boolean paused) {
        return SectionHandler.withoutDefaults(
                Shapes.SCHEDULE.settings(new ScheduleEntry(spec, Optional.of(paused))), DEFAULTS);
    }

    /* Without its payload, the schedule would be another one. */
    private Map<String, Object> chosen(ScheduleInfo schedule) {
        schedules.authorizePayload(schedule.name());
        return chosen(schedule.spec(), schedule.paused());
    }

    private static Optional<String> declarer(ScheduleInfo schedule) {
        return schedule.application()
                .filter(any -> !schedule.undeclared())
                .map(application -> "application '" + application + "'");
    }

    @Override
    public boolean mayList() {
        return true;
    }

    @Override
    public SortedMap<String, Object> export() {
        SortedMap<String, Object> all = new TreeMap<>();
        schedules.list().stream()
                .filter(schedule -> declarer(schedule).isEmpty())
                .forEach(schedule -> all.put(schedule.name(), chosen(schedule)));
        return all;
    }

    @Override
    public Stream<String> configured() {
        return Stream.empty();
    }

    @Override
    public void plan(DefinitionsFile file, Planning planning) {
        for (Entry<ScheduleEntry> schedule : file.schedules().values()) {
            planning.at(
                    schedule.place(),
                    () -> {
                        checkOverlap(schedule.value().spec(), file);
                        plan(schedule, planning);
                    });
        }
        for (ScheduleInfo schedule : schedules.list()) {
            String name = schedule.name();
            if (!file.schedules().containsKey(name) && declarer(schedule).isEmpty()) {
                planning.surplus(
                        SCHEDULE,
                        name,
                        Optional.empty(),
                        () -> {
                            planning.authorize(() -> schedules.authorizeChange(name));
                            planning.add(
                                    Change.removal(SCHEDULE, name), () -> schedules.remove(name));
                        });
            }
        }
    }

    /* The node can check only against the streams that exist. */
    private static void checkOverlap(ScheduleSpec spec, DefinitionsFile file) {
        if (spec.overlap() == OverlapPolicy.SKIP
                && spec.queue()
                        .map(name -> file.queues().get(name))
                        .filter(queue -> queue.value().spec().isStream())
                        .isPresent()) {
            throw MpregRequestException.field(
                    "overlap",
                    "SKIP cannot act on a stream, whose messages are never finished; use ALLOW");
        }
    }

    private void plan(Entry<ScheduleEntry> entry, Planning planning) {
        ScheduleSpec spec = entry.value().spec();
        Optional<ScheduleInfo> has = schedules.find(spec.name());
        boolean wasPaused = has.filter(ScheduleInfo::paused).isPresent();
        boolean paused = entry.value().paused().orElse(wasPaused);
        Optional<Map<String, Object>> present = has.map(this::chosen);
        Optional<Change> change = Planning.difference(entry.place(), present, chosen(spec, paused));
        if (change.isEmpty()) {
            return;
        }
        boolean redefines = !present.equals(Optional.of(chosen(spec, wasPaused)));
        Optional<String> declarer = has.flatMap(ScheduleSection::declarer);
        if (declarer.isPresent() && redefines) {
            throw Planning.declaredElsewhere(declarer.get(), change.get());
        }
        planning.authorize(
                () -> {
                    schedules.authorizeChange(spec.name());
                    if (redefines) {
                        schedules.check(spec);
                    }
                });
        planning.add(
                change.get(),
                () -> {
                    if (redefines) {
                        schedules.put(spec);
                    }
                    if (paused && !wasPaused) {
                        schedules.pause(spec.name());
                    } else if (wasPaused && !paused) {
                        schedules.resume(spec.name());
                    }
                });
    }
}
