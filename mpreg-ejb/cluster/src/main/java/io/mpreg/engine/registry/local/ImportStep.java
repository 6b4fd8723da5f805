package io.mpreg.engine.registry.local;

import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Proposal;
import java.util.Map;

/** A part of the provisional definitions and deletions, with the proposal that imports it. */
public record ImportStep(Map<DefinitionKey, Provisional> definitions, Proposal proposal) {}
