package io.mpreg.wire.form;

/** The request or the reply of an operation that has no fields for it. */
public record Nothing() {

    public static final Nothing VALUE = new Nothing();

    public static final Form<Nothing> FORM = Form.of(Nothing.class);
}
