/**
 * The objects of an archive, format version 1. {@code objects.proto} defines the messages.
 *
 * <table>
 * <caption>Keys below {@code <archive id>/}; each is written once</caption>
 * <tr><th>Key</th><th>Content</th></tr>
 * <tr><td>{@code identity}</td><td>the id, as text</td></tr>
 * <tr><td>{@code segments/<topic id>/<partition>/<base>-<end>-<incarnation>-<version>-<round>-<nonce>}</td>
 *     <td>a segment's file and its {@code Footer}; or a page, which is a list of {@code ArchivedRange}s</td></tr>
 * <tr><td>{@code packs/<round>-<nonce>}</td>
 *     <td>extents back to back: batches that no archived segment has, {@code Capture}s, or a snapshot of the metadata</td></tr>
 * <tr><td>{@code points/<name>}</td><td>a {@code Point}, written after everything that it refers to; see {@code PointName}</td></tr>
 * <tr><td>{@code probe/}</td><td>objects of a test of the store</td></tr>
 * </table>
 *
 * <p>Footers, pages, captures and points are in an {@link io.flotilla.archive.format.Envelope}.
 * {@link io.flotilla.archive.format.ArchiveObjects} reads all of them and verifies their checksums.
 */
@NullMarked
package io.flotilla.archive.format;

import org.jspecify.annotations.NullMarked;
