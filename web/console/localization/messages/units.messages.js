// @ts-check

import { catalogue } from "../catalogue.js";
import { en } from "./units.en.js";
import { ko } from "./units.ko.js";

export const units = catalogue(en, ko);
