package io.mpreg.engine.federation.rule;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Set;

/** The bytes of a rule, as nodes store and exchange it. */
public final class RuleFormat {

    private RuleFormat() {}

    public static void write(BinaryWriter out, FederationRule rule) {
        out.text(rule.id()).text(rule.pattern()).texts(rule.targets());
        out.list(rule.kinds(), (kind, to) -> FederationCodec.constant(to, kind));
        FederationCodec.constant(
                out.number(Integer.toUnsignedLong(rule.priority())).flag(rule.enabled()),
                rule.strategy());
        out.text(rule.stripPrefix()).text(rule.addPrefix());
    }

    public static FederationRule read(BinaryReader in) {
        return new FederationRule(
                in.text(),
                in.text(),
                Set.copyOf(in.list(FederationCodec::id)),
                Set.copyOf(in.list(one -> FederationCodec.constant(one, FederationKind.values()))),
                (int) in.number(),
                in.flag(),
                FederationCodec.constant(in, HopStrategy.values()),
                in.text(),
                in.text());
    }
}
