package io.e3fx.snapshot;

import java.io.Serializable;

/**
 * What is wrong with a file of a data directory.
 *
 * @param file its name, without the folder
 * @param detail a clause in English, which quotes none of the file's content
 */
public record Damage(String file, String detail) implements Serializable {}
