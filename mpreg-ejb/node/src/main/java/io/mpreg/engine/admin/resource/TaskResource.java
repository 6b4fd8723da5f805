package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The actions on dead letters, and the moves of waiting messages. A task lives in the memory of the
 * queue's node, which its id names.
 */
final class TaskResource {
    static final Paging TASKS =
            Paging.by("-startedAt", "task").searching("queue", "action", "state");

    private static final int MAX_RUNNING = 20;
    private static final int MAX_KEPT = 50;
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Platform platform;

    /* Oldest first. Guarded by this. */
    private final Map<String, MessageTask> tasks = new LinkedHashMap<>();

    TaskResource(Platform platform) {
        this.platform = platform;
    }

    static String holder(Inquiry in) {
        String[] parts = in.text("task").split("@", 2);
        return parts.length == 2 ? parts[1] : in.nodeId();
    }

    Row start(Inquiry in, String action) {
        return start(in, action, MessageState.DEAD);
    }

    Row move(Inquiry in) {
        return start(
                in,
                "move",
                CopyRows.state(
                        in.given().text("state", "ready"),
                        List.of(MessageState.READY, MessageState.DELAYED)));
    }

    private Row start(Inquiry in, String action, MessageState from) {
        String id = in.node().monitor().trackingId(MpregSystem.QUEUE) + "@" + in.nodeId();
        MessageTask task = new MessageTask(in, action, from, id, platform.clock().instant());
        if (in.given().flag("dryRun")) {
            return task.row().with("state", "COUNTED");
        }
        admit(id, task);
        CompletableFuture<Boolean> ended = task.start(platform.workers());
        platform.timers().schedule(PATIENCE, () -> ended.complete(false));
        if (in.await(ended) && task.failure().isPresent() && task.done() == 0) {
            throw task.failure().get();
        }
        return task.row();
    }

    private synchronized void admit(String id, MessageTask task) {
        if (tasks.values().stream().filter(MessageTask::isRunning).count() >= MAX_RUNNING) {
            throw MpregLimitException.of(
                    MAX_RUNNING + " tasks are running on this node; wait, or cancel one of /tasks",
                    MAX_RUNNING);
        }
        tasks.put(id, task);
        Iterator<MessageTask> oldest = tasks.values().iterator();
        while (tasks.size() > MAX_KEPT) {
            if (!oldest.next().isRunning()) {
                oldest.remove();
            }
        }
    }

    synchronized Stream<Row> own(Inquiry in) {
        return List.copyOf(tasks.values()).stream()
                .filter(task -> task.isVisibleTo(in.permissions()))
                .map(MessageTask::row);
    }

    private synchronized MessageTask find(Inquiry in) {
        return Optional.ofNullable(tasks.get(in.text("task")))
                .filter(task -> task.isVisibleTo(in.permissions()))
                .orElseThrow(() -> MpregRequestException.notFound("task", in.text("task")));
    }

    Row get(Inquiry in) {
        return find(in).row();
    }

    Row cancel(Inquiry in) {
        MessageTask task = find(in);
        task.cancel(in.permissions());
        return task.row();
    }
}
