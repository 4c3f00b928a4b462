# The audit report.
