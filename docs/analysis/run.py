"""Runs the notebook anew. Its tables must be those that are kept in it; `--keep` keeps the new ones."""

import sys
from pathlib import Path

import nbformat
from nbclient import NotebookClient

PATH = Path(__file__).parent / "evening.ipynb"


def tables(notebook):
    """What each cell printed. A drawing differs from machine to machine, by its fonts."""
    # The kernel flushes on a timer, so one cell's text may arrive as any number of outputs.
    return [
        (cell.source, "".join(output.text for output in cell.get("outputs", []) if output.output_type == "stream"))
        for cell in notebook.cells
    ]


notebook = nbformat.read(PATH, as_version=4)
kept = tables(notebook)
NotebookClient(notebook, timeout=120, resources={"metadata": {"path": str(PATH.parent)}}).execute()
if "--keep" in sys.argv:
    for cell in notebook.cells:
        # When each cell ran is another time each time.
        cell.metadata.pop("execution", None)
    nbformat.write(notebook, PATH)
else:
    for (source, before), (_, now) in zip(kept, tables(notebook), strict=True):
        if before != now:
            sys.exit(f"another answer than the kept one:\n{source}\n{before}\n{now}")
