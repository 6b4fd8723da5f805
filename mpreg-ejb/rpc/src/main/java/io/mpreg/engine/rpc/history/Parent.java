package io.mpreg.engine.rpc.history;

import io.mpreg.wire.form.Form;
import java.util.List;

/**
 * The step of another workflow that has started a child. Only a node writes it. The names of the
 * components are part of the stored format.
 *
 * @param lineage the ids of the parent, of the parent of that, and so on
 * @param digest the first 64 bits of the parent's digest
 * @param round the round of the step
 * @param stopped whether the parent had stopped already, so that no step of the child begins
 */
public record Parent(List<String> lineage, long digest, int round, boolean stopped) {

    static final Form<Parent> FORM = Form.of(Parent.class);

    public String id() {
        return lineage.getFirst();
    }
}
