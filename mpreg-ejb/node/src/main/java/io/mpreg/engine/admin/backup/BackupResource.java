package io.mpreg.engine.admin.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.inquiry.Upload;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.RoleNames;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.backup.QueueBackups;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The routes of backups and restores. An uploaded backup waits in the folder {@code restores} of
 * the data folder, so that all of it is verified before anything changes.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class BackupResource {

    private static final String CREATE = QueueBackups.CREATE;
    private static final String RESTORE = QueueBackups.RESTORE;
    private static final int MAX_BACKUPS = 4;
    private static final int MAX_FILES = 4;
    private static final int MAX_RESTORES = 32;
    private static final Duration KEPT = Duration.ofMinutes(30);
    private static final Duration BETWEEN_PARTS = Duration.ofMinutes(5);
    private static final int MAX_PART_BYTES = 8 << 20;

    private final NodeSettings settings;
    private final Clock clock;
    private final Executor workers;
    private final Runnable onRefusal;
    private final QueueBackups queues;
    private final Path folder;
    private final Semaphore backups = new Semaphore(MAX_BACKUPS);
    private final AtomicInteger uploads = new AtomicInteger();
    private final Map<String, StagedRestore> restores = new ConcurrentHashMap<>();

    /**
     * Removes the uploads of an earlier run, and answers other members from now on.
     *
     * @param onRefusal counts a request for which there is no room
     */
    public BackupResource(
            LocalNode node, NodeSettings settings, Platform platform, Runnable onRefusal) {
        this.settings = settings;
        this.clock = platform.clock();
        this.onRefusal = onRefusal;
        this.workers = new Scheduler(platform.workers(), platform, () -> false);
        this.queues =
                new QueueBackups(
                        node.queues().homes(), node.cluster(), node.info().node(), node.gate());
        this.folder = settings.data().resolve("restores");
        UploadedFile.clear(folder);
    }

    public void addTo(RouteTable table, MemberSteps steps) {
        Step<MemberSurvey> surveys =
                steps.add("backup survey", Row.form(MemberSurvey.class), this::survey);
        table.add("GET /backup", in -> backUp(in, surveys));
        table.add("POST /restores", this::upload);
        Step<Row> parts =
                steps.add(
                        "backup part",
                        Row.TYPE,
                        in -> addPart(in, Base64.getDecoder().decode(in.text("base64"))));
        table.add("POST /restores/{restore}/parts", in -> uploadPart(in, parts));
        table.addAt(
                "GET /restores/{restore}",
                BackupResource::holder,
                in -> find(in).row(clock.nanos()));
        table.addAt("POST /restores/{restore}/run", BackupResource::holder, in -> run(in, surveys));
        table.addAt("DELETE /restores/{restore}", BackupResource::holder, this::discard);
    }

    /** Gives up the snapshots and uploads that nobody uses any more. */
    public void tidy() {
        queues.tidy();
        restores.values().stream()
                .filter(
                        one ->
                                one.idle(clock.nanos())
                                        > (one.isUploading() ? BETWEEN_PARTS : KEPT).toNanos())
                .forEach(this::forget);
    }

    private void forget(StagedRestore restore) {
        restores.remove(restore.id);
        restore.discard();
    }

    /** Returns the names of the operations of this resource that a caller may use. */
    public static List<String> may(Permissions caller) {
        return Stream.of(CREATE, RESTORE)
                .filter(
                        name ->
                                caller.allows(Action.TRANSPORT, name)
                                        && (name.equals(CREATE) || isAdministrator(caller)))
                .toList();
    }

    private static boolean isAdministrator(Permissions caller) {
        return !caller.settings().secured() || caller.caller().hasRole(RoleNames.ADMIN);
    }

    /* A file can name any user as the sender of a message or the maker of a queue. */
    private static void authorizeRestore(Inquiry in) {
        in.permissions().authorize(Action.TRANSPORT, RESTORE);
        if (!isAdministrator(in.permissions())) {
            throw in.permissions()
                    .deny(Action.TRANSPORT, RESTORE, "this needs the role " + RoleNames.ADMIN);
        }
    }

    private MemberSurvey survey(Inquiry in) {
        in.permissions().authorize(Action.TRANSPORT, in.given().has("restore") ? RESTORE : CREATE);
        return MemberSurvey.of(in, queues, settings);
    }

    private Row backUp(Inquiry in, Step<MemberSurvey> surveys) {
        in.permissions().authorize(Action.TRANSPORT, CREATE);
        if (backups.availablePermits() == 0) {
            throw busy(MAX_BACKUPS, "backups");
        }
        BackupRun run = new BackupRun(in, queues, surveys, clock);
        String name =
                "mpreg-" + clock.instant().toString().replaceAll("[-:]|\\.\\d+", "") + ".backup";
        return new Row()
                .with(
                        "response",
                        new RestResponse(
                                200,
                                Map.of(
                                        "Content-Disposition",
                                        "attachment; filename=" + name,
                                        "Cache-Control",
                                        "no-store"),
                                new Payload(Upload.TYPE, new byte[0]),
                                Optional.of(out -> send(run, out))));
    }

    private void send(BackupRun run, OutputStream out) throws IOException {
        boolean admitted = backups.tryAcquire();
        try {
            run.writeTo(
                    out,
                    () -> {
                        if (!admitted) {
                            throw busy(MAX_BACKUPS, "backups");
                        }
                    });
        } finally {
            if (admitted) {
                backups.release();
            }
        }
    }

    private MpregException busy(int limit, String what) {
        onRefusal.run();
        return MpregLimitException.of(
                "this node has " + limit + " " + what + " in progress; wait for one, or end it",
                limit);
    }

    private Row upload(Inquiry in) {
        authorizeRestore(in);
        if (restores.size() >= MAX_RESTORES) {
            restores.values().removeIf(one -> !one.hasFile());
        }
        try {
            if (uploads.incrementAndGet()
                            + restores.values().stream().filter(StagedRestore::hasFile).count()
                    > MAX_FILES) {
                throw busy(MAX_FILES, "restores");
            }
            long size = in.given().has("size") ? in.given().whole("size") : UploadedFile.UNDECLARED;
            if (size < 0) {
                throw MpregRequestException.field("size", "it must not be negative");
            }
            String length = in.text("Content-Length");
            UploadedFile.checkRoom(
                    folder,
                    Math.max(size, length.matches("\\d{1,18}") ? Long.parseLong(length) : 0));
            StagedRestore restore =
                    new StagedRestore(
                            in.node().monitor().trackingId(MpregSystem.QUEUE) + "@" + in.nodeId(),
                            new UploadedFile(folder, size),
                            queues,
                            clock.nanos());
            Row row = receive(restore, 0, body(in));
            restores.put(restore.id, restore);
            return row;
        } finally {
            uploads.decrementAndGet();
        }
    }

    private static InputStream body(Inquiry in) {
        return ((Upload) Objects.requireNonNull(in.given().fields().get(Upload.FIELD))).bytes();
    }

    /* Behind a load balancer a part may reach any member. */
    private Row uploadPart(Inquiry in, Step<Row> forwarded) {
        String holder = holder(in);
        byte[] part = UploadedFile.read(body(in), MAX_PART_BYTES + 1);
        if (part.length > MAX_PART_BYTES) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "a part has at most " + MAX_PART_BYTES + " bytes",
                    Map.of("limit", MAX_PART_BYTES));
        }
        return holder.equals(in.nodeId())
                ? addPart(in, part)
                : forwarded.at(
                        holder,
                        in.about(
                                Map.of(
                                        "restore",
                                        in.text("restore"),
                                        "offset",
                                        in.given().whole("offset"),
                                        "base64",
                                        Base64.getEncoder().encodeToString(part))));
    }

    private Row addPart(Inquiry in, byte[] part) {
        return receive(find(in), in.given().whole("offset"), new ByteArrayInputStream(part));
    }

    private Row receive(StagedRestore restore, long offset, InputStream part) {
        try {
            restore.receive(offset, part);
        } catch (RuntimeException e) {
            if (restore.isUploading()) {
                forget(restore);
            }
            throw e;
        }
        return restore.row(clock.nanos());
    }

    private static String holder(Inquiry in) {
        authorizeRestore(in);
        int at = in.text("restore").indexOf('@');
        return at < 0 ? in.nodeId() : in.text("restore").substring(at + 1);
    }

    private StagedRestore find(Inquiry in) {
        authorizeRestore(in);
        return Optional.ofNullable(restores.get(in.text("restore")))
                .orElseThrow(() -> MpregRequestException.notFound("restore", in.text("restore")));
    }

    private Row run(Inquiry in, Step<MemberSurvey> surveys) {
        StagedRestore restore = find(in);
        restore.start(
                in, new RestorePlan(in, restore.backup(), queues, surveys.everywhere(in)), workers);
        return restore.row(clock.nanos());
    }

    private Row discard(Inquiry in) {
        forget(find(in));
        return new Row().with("removed", true);
    }
}
