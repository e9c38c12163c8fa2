package io.e3fx.app.ui;

/** A few words on how a cluster is, for its tab or its row on Home. */
public record Badge(String text, Banner.Tone tone) {}
