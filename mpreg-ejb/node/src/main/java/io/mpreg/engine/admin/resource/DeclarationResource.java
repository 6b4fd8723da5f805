package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.wire.queue.DeclarationForms;

/** The declarations of single receivers. */
final class DeclarationResource {
    private DeclarationResource() {}

    static Row put(Inquiry in) {
        return in.perform(
                DeclarationForms.PUT,
                receiver -> {
                    in.client().declarations().declare(receiver);
                    return new Row().with("declared", true);
                });
    }

    static Row remove(Inquiry in) {
        return in.reply(DeclarationForms.REMOVE, in.client().declarations()::remove);
    }
}
