"""The study that ``outagefl rank`` builds from a fleet's availability trace."""
