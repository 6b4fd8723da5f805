package io.mpreg.engine.cluster.spi;

/**
 * A member as this node sees it.
 *
 * @param member its identity
 * @param version its product version; empty until its catalog entries have arrived
 * @param url its advertised address; empty until then, too
 * @param catalogVersion the version of its entries that this node has
 * @param clockOffset the milliseconds by which its clock was ahead of this node's when it joined
 */
public record MemberInfo(
        Member member, String version, String url, long catalogVersion, long clockOffset) {}
