package io.mpreg.engine.admin.backup;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.queue.OwnedDeclarations.Saved;
import io.mpreg.engine.queue.backup.QueueHead;
import io.mpreg.wire.form.Form;
import java.util.List;

/**
 * The declarations that code has made for the receivers of a queue, in the last block of that
 * queue. Unlike those of annotated methods, no deployment makes them again.
 */
final class SavedDeclarations {
    private static final String FIELD = "declared";
    private static final Form<Saved> FORM = Form.of(Saved.class);

    private SavedDeclarations() {}

    static BackupBlock addTo(BackupBlock end, Inquiry in, QueueHead head) {
        List<Saved> all = in.node().queues().declarations().save(head.definition());
        return all.isEmpty()
                ? end
                : BackupBlock.json(
                        end.kind(),
                        Row.of(end.fields().fields())
                                .with(FIELD, all.stream().map(FORM::json).toList()));
    }

    static List<Saved> read(BackupBlock end) {
        return end.fields().objects(FIELD).stream().map(FORM::read).toList();
    }

    static void restore(BackupBlock end, Inquiry in, String queue) {
        read(end).forEach(one -> in.node().queues().declarations().restore(queue, one));
    }
}
